// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** An HTTP service on the loopback address that beans depend on, and that a test can break. */
final class RatingService implements AutoCloseable {
    record Answer(int status, String body) {
        static final Answer RATE = new Answer(HttpURLConnection.HTTP_OK, "{\"rate\":1}");
        static final Answer UNAVAILABLE = new Answer(HttpURLConnection.HTTP_UNAVAILABLE, "overloaded");
        static final Answer MAINTENANCE_PAGE = new Answer(HttpURLConnection.HTTP_OK, "<html>Back soon</html>");
    }

    private final int port = FreePorts.one();
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();
    private volatile Supplier<Answer> answers = () -> Answer.RATE;
    private HttpServer server;

    RatingService() throws IOException {
        heal();
    }

    int port() {
        return port;
    }

    String url() {
        return "http://127.0.0.1:" + port + "/";
    }

    void answer(Supplier<Answer> next) {
        answers = next;
    }

    void refuseConnections() {
        if (server != null) {
            server.stop(0);
            server = null;
        }
    }

    void heal() throws IOException {
        answers = () -> Answer.RATE;
        if (server == null) {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
            server.createContext("/", this::serve);
            server.start();
        }
    }

    /** @param path without the leading slash */
    int calls(String path) {
        return calls.getOrDefault("/" + path, 0);
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = answers.get();
            calls.merge(exchange.getRequestURI().getPath(), 1, Integer::sum);
            byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
            // without this, each answer on a kept connection waits for a delayed acknowledgement
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(answer.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        refuseConnections();
    }
}
