// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.console.api.ConsoleApi;
import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.explain.Explanations;
import io.github.backstop.console.pages.LoginServlet;
import io.github.backstop.console.pages.port.PortRows;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.Ports;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks every route and page that the application declares, and follows the links that an operator is given. */
final class EveryAnswer {
    private static final Pattern LINK = Pattern.compile("(?:href|data-[\\w-]+)=\"([a-z/-]+\\?[^\"#]+)");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)[^}]*}");
    /** Links that differ only in these show the same page for another message. */
    private static final Pattern VALUE = Pattern.compile("\\b(id|messageId|group|cause|cursor|before|asOf)=[^&]*");

    /** @param route as it is declared, without values */
    record Answer(String route, String request, boolean served, String toOperator, String toViewer) { }

    private final TestServer console;
    private final List<Object> services;
    private final Map<String, HttpServlet> pages = new TreeMap<>();

    EveryAnswer(TestServer console) throws Exception {
        this.console = console;
        Ports ports = new Ports(console.fleet.mbeans());
        services = List.of(ports, console.fleet, console.journal, console.failures.messages(),
                console.failures.contents(), console.failures.jobs(),
                new DeadLetters(console.fleet.mbeans()), new Explanations(console.fleet.mbeans()),
                new PortRows(ports, new PortActivity(), console.failures.messages(), console.fleet));
        for (Class<?> type : servletClasses()) {
            WebServlet mapping = type.getAnnotation(WebServlet.class);
            HttpServlet servlet = create(type);
            Stream.concat(Stream.of(mapping.value()), Stream.of(mapping.urlPatterns()))
                    .forEach(path -> pages.put(path, servlet));
        }
    }

    /** Leaves out the login, which has no user yet. */
    private static List<Class<?>> servletClasses() throws Exception {
        Path root = Path.of("target", "classes");
        List<Class<?>> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root.resolve("io/github/backstop/console"))) {
            for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("/WebServlet;")) {
                    found.add(Class.forName(root.relativize(file).toString().replace(".class", "")
                            .replaceAll("[/\\\\]", ".")));
                }
            }
        }
        found.remove(LoginServlet.class);
        return found;
    }

    private HttpServlet create(Class<?> type) throws Exception {
        HttpServlet servlet = (HttpServlet) type.getConstructor().newInstance();
        for (Field field : type.getDeclaredFields()) {
            if (field.isAnnotationPresent(Inject.class)) {
                field.setAccessible(true);
                field.set(servlet, service(field.getType()));
            }
        }
        for (Method setter : type.getDeclaredMethods()) {
            if (setter.isAnnotationPresent(Inject.class)) {
                setter.setAccessible(true);
                setter.invoke(servlet, Stream.of(setter.getParameterTypes()).map(this::service).toArray());
            }
        }
        servlet.init();
        return servlet;
    }

    private Object service(Class<?> type) {
        return services.stream().filter(type::isInstance).findFirst()
                .orElseThrow(() -> new AssertionError("Add a service: " + type));
    }

    /** @param subjects each has values for the parameters that a route or page may take */
    List<Answer> about(List<Map<String, String>> subjects) throws Exception {
        List<Answer> answers = new ArrayList<>();
        for (Class<?> resource : new ConsoleApi().getClasses()) {
            for (Method method : resource.getMethods()) {
                if (method.isAnnotationPresent(GET.class)) { // the login's filter refuses a viewer's POST
                    subjects.stream().map(subject -> target(method, subject)).distinct()
                            .forEach(target -> answers.add(askApi(method, target)));
                }
            }
        }
        Deque<String> links = new ArrayDeque<>();
        pages.keySet().forEach(path -> subjects.forEach(subject -> links.add(path + query(subject.keySet(), subject))));
        Set<String> seen = new HashSet<>();
        while (!links.isEmpty()) {
            String link = links.remove();
            String kind = VALUE.matcher(link).replaceAll("$1");
            if (pages.containsKey(link.split("\\?", 2)[0]) && !seen.contains(kind) && !seen.contains(link)) {
                Answer answer = askPage(link);
                seen.add(answer.served() ? kind : link);
                answers.add(answer);
                LINK.matcher(answer.toOperator()).results()
                        .forEach(found -> links.add("/" + found.group(1).replace("&amp;", "&")));
            }
        }
        return answers;
    }

    private static String target(Method method, Map<String, String> subject) {
        List<AnnotatedElement> declared = new ArrayList<>(List.of(method.getParameters()));
        Stream.of(method.getParameters()).filter(one -> one.isAnnotationPresent(BeanParam.class)).forEach(bean -> {
            for (Class<?> type = bean.getType(); type != null; type = type.getSuperclass()) {
                declared.addAll(List.of(type.getDeclaredFields()));
            }
        });
        Set<String> names = declared.stream().map(one -> one.getAnnotation(QueryParam.class))
                .filter(Objects::nonNull).map(QueryParam::value).collect(Collectors.toSet());
        return "/" + PLACEHOLDER.matcher(method.getAnnotation(jakarta.ws.rs.Path.class).value())
                .replaceAll(name -> subject.getOrDefault(name.group(1), "none")) + query(names, subject);
    }

    private static String query(Set<String> names, Map<String, String> subject) {
        String pairs = names.stream().filter(subject::containsKey).sorted()
                .map(name -> name + "=" + URLEncoder.encode(subject.get(name), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return pairs.isEmpty() ? "" : "?" + pairs;
    }

    private Answer askApi(Method method, String target) {
        String whole = console.send("GET " + target);
        return new Answer(method.getName(), target, whole.startsWith("200"), whole,
                console.send("GET " + target, Http.VIEWER) + console.text(target, Http.VIEWER));
    }

    Answer askPage(String link) throws Exception {
        Http operator = open(link, Http.OPERATOR);
        return new Answer(link.split("\\?", 2)[0], link, operator.status == 200 || operator.status == 503,
                operator.body.toString(), open(link, Http.VIEWER).body.toString());
    }

    private Http open(String link, Caller caller) throws Exception {
        List<String> parts = List.of(link.split("[?&]", -1));
        String login = (caller.operator() ? "operator" : "viewer") + ":right"; // health reads its own
        Http http = Http.get(parts.get(0), null).as(caller).header("Accept", "*/*").header("Authorization",
                "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        parts.stream().skip(1).map(pair -> pair.split("=", 2))
                .forEach(pair -> http.parameter(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
        pages.get(parts.get(0)).service(http.request(), http.response());
        return http;
    }
}
