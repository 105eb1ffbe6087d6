// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.console.api.ConsoleApi;
import jakarta.servlet.http.HttpServletRequest;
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

    private final ApplicationHandler jersey;
    private HttpServletRequest current;

    /** @param services binds what the resources inject */
    public JerseyApi(AbstractBinder services) {
        ConsoleApi api = new ConsoleApi();
        jersey = new ApplicationHandler(new ResourceConfig(api.getClasses()).addProperties(api.getProperties())
                .register(services).register(new CurrentRequest()));
    }

    public Http send(Http http) {
        current = http.request();
        String path = Objects.toString(current.getPathInfo(), "/");
        String query = current.getQueryString() == null ? ""
                : (path.contains("?") ? "&" : "?") + current.getQueryString();
        ContainerRequest request = new ContainerRequest(URI.create("/api/"), URI.create("/api" + path + query),
                current.getMethod(), null, new MapPropertiesDelegate(), jersey.getConfiguration());
        Stream.of("Accept", "Content-Type").filter(name -> current.getHeader(name) != null)
                .forEach(name -> request.header(name, current.getHeader(name)));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try {
            request.setEntityStream(current.getInputStream());
            ContainerResponse response = jersey.apply(request, body).get();
            http.status = response.getStatus();
            response.getHeaders().keySet().forEach(name -> http.answered.put(name,
                    URLDecoder.decode(response.getHeaderString(name), StandardCharsets.UTF_8)));
        } catch (IOException | InterruptedException | ExecutionException failure) {
            throw new AssertionError(failure);
        }
        http.body.write(body.toString(StandardCharsets.UTF_8));
        return http;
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
