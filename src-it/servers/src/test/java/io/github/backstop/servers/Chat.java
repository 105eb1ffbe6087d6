// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ThrowingRunnable;
import org.json.JSONObject;

/** Receives the webhook, at an address that a shell would change unless it is quoted. */
final class Chat implements AutoCloseable {
    static final String HOOK = "/hook?key=k&token=$t%20u";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<JSONObject> bodies = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    Chat() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            bodies.add(new JSONObject(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            requests.add(exchange.getRequestURI().toString());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + HOOK;
    }

    /** Runs {@code test-webhook} until its answer is in time: the server waits five seconds, even on a busy machine. */
    void awaitTest(ThrowingRunnable command) {
        requests.clear();
        await().pollInSameThread()
                .ignoreExceptionsMatching(failure -> String.valueOf(failure).contains("SocketTimeoutException"))
                .untilAsserted(command);
        assertThat(requests).containsOnly(HOOK);
    }

    /** Returns the status and the text of each notification of this event. */
    List<String> about(String event) {
        return bodies.stream().filter(body -> body.getString("event").equals(event))
                .map(body -> body.getString("status") + ": " + body.getString("text")).toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
