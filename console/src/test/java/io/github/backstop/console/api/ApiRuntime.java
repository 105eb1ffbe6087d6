// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.awaitility.Awaitility.await;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.MessageContents;
import io.github.backstop.console.journal.Journal;
import io.github.backstop.console.ports.Ports;
import io.github.backstop.console.testing.Http;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.glassfish.jersey.internal.MapPropertiesDelegate;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ContainerRequest;
import org.glassfish.jersey.server.ContainerResponse;
import org.glassfish.jersey.server.ResourceConfig;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The API on Jersey, without a socket, and with a real journal. Each test gets its own MBeans and failed messages. */
final class ApiRuntime implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback {

    final MBeanServer journalServer = MBeanServerFactory.newMBeanServer();
    MBeanServer server;
    FakeFailures failures;
    Journal journal;
    private ApplicationHandler jersey;
    private HttpServletRequest current;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        journal = Journal.inDirectory(Files.createTempDirectory(Path.of("target"), "journal"), journalServer);
        ConsoleApi api = new ConsoleApi();
        jersey = new ApplicationHandler(new ResourceConfig(api.getClasses()).addProperties(api.getProperties())
                .register(new Services()));
        await().atMost(Duration.ofMinutes(1)).until(() -> journal.status().available());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        server = MBeanServerFactory.newMBeanServer();
        failures = new FakeFailures();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        journal.close();
    }

    /** Sends a request line, such as {@code GET /jobs?most=1}, as an operator. */
    Http send(String line) {
        return send(request(line));
    }

    static Http request(String line) {
        return new Http(line.split(" ", 2)[0], "/api", line.split(" ", 2)[1]).as(Http.OPERATOR);
    }

    Http send(Http http) {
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

    static JsonObject json(Http http) {
        return Json.createReader(new StringReader(http.body.toString())).readObject();
    }

    private final class Services extends AbstractBinder {
        @Override
        protected void configure() {
            bindFactory(() -> new Ports(server)).to(Ports.class);
            bindFactory(() -> new DeadLetters(server)).to(DeadLetters.class);
            bindFactory(() -> journal).to(Journal.class);
            bindFactory(() -> failures.as(FailedMessages.class)).to(FailedMessages.class);
            bindFactory(() -> failures.as(MessageContents.class)).to(MessageContents.class);
            bindFactory(() -> failures.as(BulkJobs.class)).to(BulkJobs.class);
            bind((HttpServletRequest) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {HttpServletRequest.class},
                    (self, method, arguments) -> method.getDeclaringClass() == Object.class
                            ? method.invoke(this, arguments) : method.invoke(current, arguments)))
                    .to(HttpServletRequest.class);
        }
    }
}
