// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import com.sun.net.httpserver.HttpServer;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** A chat tool's end of the webhook, on the loopback address. */
public final class WebhookReceiver implements AutoCloseable {
    public final List<JsonObject> accepted = new CopyOnWriteArrayList<>();
    public final AtomicInteger requests = new AtomicInteger();
    /** How many more requests it takes before it answers 429. */
    public final AtomicInteger quota = new AtomicInteger(Integer.MAX_VALUE);
    public volatile int status = 200;
    public volatile String path = "/hook";
    public volatile String answer = "";
    public volatile String retryAfter = "";
    /** Runs before each answer, and may block. */
    public volatile Runnable beforeAnswer = () -> { };

    private final HttpServer server;

    public WebhookReceiver() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            JsonObject body = Json.createReader(exchange.getRequestBody()).readObject();
            boolean limited = quota.getAndDecrement() <= 0;
            if (status == 200 && !limited) {
                accepted.add(body);
            }
            requests.incrementAndGet();
            beforeAnswer.run();
            if (!retryAfter.isEmpty()) {
                exchange.getResponseHeaders().set("Retry-After", retryAfter);
            }
            byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(limited ? 429 : status, bytes.length == 0 ? -1 : bytes.length);
            if (bytes.length > 0) {
                exchange.getResponseBody().write(bytes);
            }
            exchange.close();
        });
        server.start();
    }

    /** Returns settings with which a trouble is reported after so many seconds, and a stall is one after a second. */
    public WatchSettings settings(int afterSeconds) {
        return new WatchSettings(Duration.ofSeconds(1),
                Optional.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path)),
                Duration.ofSeconds(afterSeconds), "https://console.example/backstop/");
    }

    /** Returns a line such as {@code missing firing LP.ORDERS} for each accepted request. */
    public List<String> events() {
        return accepted.stream().map(body ->
                body.getString("event") + " " + body.getString("status") + " " + body.getString("subject")).toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
