// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.ConsoleSession;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One request and what was answered, without a servlet container. */
public final class Http {

    public static final Caller OPERATOR = new Caller("alice", true);
    public static final Caller VIEWER = new Caller("victor", false);

    public final StringWriter body = new StringWriter();
    public final Map<String, String> answered = new HashMap<>();
    public final List<String> cookiesSet = new ArrayList<>();
    public final List<String> passwordsTried = new ArrayList<>();
    public int status = 200;
    private final String method;
    private final String servletPath;
    private final String pathInfo;
    private final Map<String, String> headers = new HashMap<>(Map.of("Host", "mq.example:8080"));
    private final Map<String, String[]> parameters = new HashMap<>();
    private byte[] content = {};
    private final Map<String, Object> attributes = new HashMap<>();
    private final Map<String, String> cookies = new HashMap<>();
    /** The cookies that the client has after the answer. */
    private final Map<String, String> jar = new HashMap<>();
    /** By default, users are called as their roles. */
    private Function<String, Set<String>> realm = user -> Set.of("backstop-" + user);
    private String loggedIn;
    private boolean getsSession = true;
    private String serverAddress = "192.0.2.7";
    private boolean secure;

    public Http(String method, String servletPath, String pathInfo) {
        this.method = method;
        this.servletPath = servletPath;
        this.pathInfo = pathInfo;
    }

    public static Http get(String servletPath, String pathInfo) {
        return new Http("GET", servletPath, pathInfo);
    }

    public static Http post(String servletPath, String pathInfo) {
        return new Http("POST", servletPath, pathInfo);
    }

    public Http header(String name, String value) {
        headers.put(name, value);
        return this;
    }

    public Http parameter(String name, String... values) {
        parameters.put(name, values);
        return this;
    }

    public Http content(String text) {
        return content(text.getBytes(StandardCharsets.UTF_8));
    }

    public Http content(byte[] bytes) {
        content = bytes.clone();
        return this;
    }

    /** By default, the client is on the server's host. */
    public Http fromAnotherHost(boolean overTls) {
        serverAddress = "192.0.2.1";
        secure = overTls;
        return this;
    }

    /** As behind the login filter. */
    public Http as(Caller caller) {
        caller.sends(request());
        return this;
    }

    /** With the cookies that the other one's client has. */
    public Http inSessionOf(Http other) {
        other.jar.forEach(this::cookie);
        return this;
    }

    public Http cookie(String name, String value) {
        cookies.put(name, value);
        jar.put(name, value);
        return this;
    }

    public String cookie(String name) {
        return jar.get(name);
    }

    /** @param groups of each user of the server, or null for an unknown one; every password is "right" */
    public Http realm(Function<String, Set<String>> groups) {
        realm = groups;
        return this;
    }

    /** As if the container had authenticated the user. */
    public Http principal(String user) {
        loggedIn = user;
        return this;
    }

    /** As on a server, only the login filter gives it a session. */
    public Http withoutSession() {
        getsSession = false;
        return this;
    }

    public HttpServletRequest request() {
        return (HttpServletRequest) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {HttpServletRequest.class}, (self, called, arguments) -> switch (called.getName()) {
                    case "getMethod" -> method;
                    case "getHeader" -> headers.get((String) arguments[0]);
                    case "getHeaders" -> Collections.enumeration(
                            Stream.ofNullable(headers.get((String) arguments[0])).flatMap(String::lines).toList());
                    case "getCookies" -> cookies.isEmpty() ? null : cookies.entrySet().stream()
                            .map(cookie -> new Cookie(cookie.getKey(), cookie.getValue())).toArray(Cookie[]::new);
                    case "isSecure" -> secure;
                    case "setCharacterEncoding" -> null;
                    case "getParameter" -> parameters.getOrDefault((String) arguments[0], new String[1])[0];
                    case "getParameterMap" -> parameters;
                    case "getInputStream" -> new RequestBody(content);
                    case "getQueryString" -> query();
                    case "getServletPath" -> servletPath;
                    case "getPathInfo" -> pathInfo;
                    case "getContextPath" -> "/backstop";
                    case "getRemoteUser" -> loggedIn;
                    case "getUserPrincipal" -> loggedIn == null ? null : (Principal) () -> loggedIn;
                    case "getRemoteAddr" -> "192.0.2.7";
                    case "getLocalAddr" -> serverAddress;
                    case "setAttribute" -> attributes.put((String) arguments[0], arguments[1]);
                    case "getAttribute" -> attribute((String) arguments[0]);
                    case "logout" -> loggedIn = null;
                    case "login" -> login((String) arguments[0], (String) arguments[1]);
                    case "isUserInRole" -> loggedIn != null && realm.apply(loggedIn).contains((String) arguments[0]);
                    default -> throw new UnsupportedOperationException(called.getName());
                });
    }

    private String query() {
        return parameters.isEmpty() ? null : parameters.entrySet().stream()
                .flatMap(parameter -> Stream.of(parameter.getValue())
                        .map(value -> parameter.getKey() + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)))
                .collect(Collectors.joining("&"));
    }

    /** A request that has not passed the login filter still has a session. */
    private Object attribute(String name) {
        if (getsSession && name.equals(ConsoleSession.class.getName()) && !attributes.containsKey(name)) {
            DefaultLogins.INSTANCE.attach(request(), response());
        }
        return attributes.get(name);
    }

    private Object login(String user, String password) throws ServletException {
        passwordsTried.add(password);
        if (!password.equals("right") || realm.apply(user) == null) {
            throw new ServletException("no");
        }
        loggedIn = user;
        return null;
    }

    private Object setCookie(String header) {
        cookiesSet.add(header);
        String[] pair = header.split(";", 2)[0].split("=", 2);
        return header.contains("Max-Age=0") ? jar.remove(pair[0]) : jar.put(pair[0], pair[1]);
    }

    public HttpServletResponse response() {
        PrintWriter writer = new PrintWriter(body);
        return (HttpServletResponse) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {HttpServletResponse.class}, (self, called, arguments) -> switch (called.getName()) {
                    case "setStatus" -> status = (int) arguments[0];
                    case "getWriter" -> writer;
                    case "getOutputStream" -> new Bytes();
                    case "setContentType" -> answered.put("Content-Type", (String) arguments[0]);
                    case "setCharacterEncoding" -> null;
                    case "setHeader" -> answered.put((String) arguments[0], (String) arguments[1]);
                    case "addHeader" -> setCookie((String) arguments[1]);
                    default -> throw new UnsupportedOperationException(called.getName());
                });
    }

    /** Expects UTF-8, in arrays that end with a whole character. */
    private final class Bytes extends ServletOutputStream {
        @Override
        public void write(byte[] bytes, int offset, int length) {
            body.write(new String(bytes, offset, length, StandardCharsets.UTF_8));
        }

        @Override
        public void write(int value) {
            body.write(value);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new UnsupportedOperationException();
        }
    }
}
