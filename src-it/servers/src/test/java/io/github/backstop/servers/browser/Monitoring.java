// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import com.sun.net.httpserver.HttpServer;
import io.github.backstop.servers.Command;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.testing.FreePorts;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A real Prometheus with the shipped rules, and a receiver for the webhook. */
final class Monitoring implements AutoCloseable {
    private final List<String> notifications = new CopyOnWriteArrayList<>();
    private final HttpServer receiver =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String address = "127.0.0.1:" + FreePorts.one();
    private final ServerProcess prometheus;

    Monitoring(Path directory, int... servers) throws IOException {
        Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 5s, evaluation_interval: 5s}
                rule_files: ['%s']
                scrape_configs:
                  - job_name: backstop
                    metrics_path: /backstop/metrics
                    authorization: {credentials: %s}
                    static_configs: [{targets: [%s]}]
                """.formatted(ShippedServer.alertRules(), Keycloak.SECRET,
                IntStream.of(servers).mapToObj("'127.0.0.1:%d'"::formatted).collect(Collectors.joining(", "))));
        prometheus = new Command(directory, "prometheus", "prometheus", "--config.file=prometheus.yml",
                "--storage.tsdb.path=metrics", "--web.listen-address=" + address).start();
        prometheus.awaitOutput("Server is ready");
        receiver.createContext("/", exchange -> {
            JsonObject body = Json.createReader(exchange.getRequestBody()).readObject();
            notifications.add(body.getString("event") + " " + body.getString("status") + " "
                    + body.getString("subject"));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
    }

    String webhook() {
        return "http://127.0.0.1:" + receiver.getAddress().getPort() + "/";
    }

    /** Returns a line such as {@code missing firing LP.ORDERS} for each request so far. */
    List<String> notifications() {
        return notifications;
    }

    /** Returns the name and the port of each alert that fires. */
    List<String> alerts() throws IOException {
        try (InputStream answer = URI.create("http://" + address + "/api/v1/alerts").toURL().openStream()) {
            return Json.createReader(answer).readObject().getJsonObject("data").getJsonArray("alerts")
                    .getValuesAs(JsonObject.class).stream().filter(alert -> alert.getString("state").equals("firing"))
                    .map(alert -> alert.getJsonObject("labels"))
                    .map(labels -> labels.getString("alertname") + " " + labels.getString("port", "")).toList();
        }
    }

    @Override
    public void close() {
        receiver.stop(0);
        prometheus.close();
    }
}
