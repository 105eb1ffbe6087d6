// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.console.api.ConsoleApi;
import io.github.backstop.console.api.http.ApiAddressFilter;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.glassfish.jersey.internal.MapPropertiesDelegate;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.ResourceConfig;

/** The API on Jersey, without a socket. It serves one request at a time. */
public final class JerseyApi {

    private final AbstractBinder services;
    private ApplicationHandler started;
    private HttpServletRequest current;

    /** @param services binds what the resources inject */
    public JerseyApi(AbstractBinder services) {
        this.services = services;
    }

    /** Jersey starts slowly, and many of a fleet's servers get no request. */
    private synchronized ApplicationHandler jersey() {
        if (started == null) {
            ConsoleApi api = new ConsoleApi();
            started = new ApplicationHandler(new ResourceConfig(api.getClasses()).addProperties(api.getProperties())
                    .register(services).register(new CurrentRequest()));
        }
        return started;
    }

    public Http send(Http http) {
        try {
            new ApiAddressFilter().doFilter(new Received(http.request()), http.response(),
                    (request, response) -> serve((HttpServletRequest) request, http));
        } catch (IOException | ServletException failure) {
            throw new AssertionError(failure);
        }
        return http;
    }

    private void serve(HttpServletRequest received, Http http) {
        current = received;
        String query = current.getQueryString() == null ? "" : "?" + current.getQueryString();
        ContainerRequest request = new ContainerRequest(URI.create("/api/"),
                URI.create(current.getRequestURI() + query), current.getMethod(), null, new MapPropertiesDelegate(),
                jersey().getConfiguration());
        Stream.of("Accept", "Content-Type").filter(name -> current.getHeader(name) != null)
                .forEach(name -> request.header(name, current.getHeader(name)));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            request.setEntityStream(current.getInputStream());
            ContainerResponse response = jersey().apply(request, body).get();
            http.status = response.getStatus();
            response.getHeaders().keySet().forEach(name -> http.answered.put(name,
                    URLDecoder.decode(response.getHeaderString(name), StandardCharsets.UTF_8)));
        } catch (IOException | InterruptedException | ExecutionException failure) {
            throw new AssertionError(failure);
        }
        http.body.write(body.toString(StandardCharsets.UTF_8));
    }

    /** As a container presents it. Tests may write a query into the path. */
    private static final class Received extends HttpServletRequestWrapper {
        private final String[] target;
        private ServletInputStream body;

        Received(HttpServletRequest request) {
            super(request);
            target = Objects.toString(request.getPathInfo(), "/").split("\\?", 2);
        }

        @Override
        public String getRequestURI() {
            return "/api" + target[0];
        }

        @Override
        public String getQueryString() {
            String parameters = super.getQueryString();
            return target.length == 1 ? parameters : target[1] + (parameters == null ? "" : "&" + parameters);
        }

        @Override
        public long getContentLengthLong() {
            return Long.parseLong(Objects.requireNonNullElse(getHeader("Content-Length"), "-1"));
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            if (body == null) {
                body = super.getInputStream();
            }
            return body;
        }
    }

    private final class CurrentRequest extends AbstractBinder {
        @Override
        protected void configure() {
            bind((HttpServletRequest) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {HttpServletRequest.class},
                    (self, method, arguments) -> method.getDeclaringClass() == Object.class
                            ? method.invoke(this, arguments) : method.invoke(current, arguments)))
                    .to(HttpServletRequest.class);
        }
    }
}
