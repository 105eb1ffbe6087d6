// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.backstop.testing.FreePorts;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The Prometheus on the PATH, which scrapes each instance's text every second. */
final class Prometheus implements AutoCloseable {
    /** In place of a text, it makes the scrape fail. */
    static final String DOWN = "";

    private final Map<String, String> texts;
    private final HttpClient client = HttpClient.newHttpClient();
    private final String address = "127.0.0.1:" + FreePorts.one();
    private final HttpServer targets;
    private final Process process;

    Prometheus(Path directory, Map<String, String> byInstance) throws IOException {
        texts = new ConcurrentHashMap<>(byInstance);
        targets = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        Path configuration = Files.writeString(directory.resolve("prometheus.yml"), texts.keySet().stream()
                .map(name -> "{targets: ['127.0.0.1:%d'], labels: {instance: %s, __metrics_path__: /%s}}"
                        .formatted(targets.getAddress().getPort(), name, name))
                .collect(Collectors.joining(",",
                        "scrape_configs: [{job_name: backstop, scrape_interval: 1s, static_configs: [", "]}]")));
        process = new ProcessBuilder("prometheus", "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory.resolve("data"), "--web.listen-address=" + address)
                .redirectErrorStream(true).redirectOutput(Path.of("target", "prometheus.log").toFile()).start();
        targets.createContext("/", this::scrape);
        targets.start();
    }

    void serve(String instance, String text) {
        texts.put(instance, text);
    }

    private void scrape(HttpExchange exchange) throws IOException {
        String text = texts.get(exchange.getRequestURI().getPath().substring(1));
        exchange.getResponseHeaders().add("Content-Type",
                text.endsWith("# EOF\n") ? OpenMetrics.CONTENT_TYPE : OpenMetrics.PROMETHEUS_CONTENT_TYPE);
        exchange.sendResponseHeaders(text.equals(DOWN) ? 503 : 200, 0);
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    List<JsonObject> query(String expression) {
        HttpResponse<String> answer = client.sendAsync(HttpRequest.newBuilder(URI.create("http://" + address
                + "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))).build(),
                HttpResponse.BodyHandlers.ofString()).join();
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return json(answer.body()).getJsonObject("data").getJsonArray("result").getValuesAs(JsonObject.class);
    }

    List<Double> values(String expression) {
        return query(expression).stream().map(series -> Double.valueOf(series.getJsonArray("value").getString(1)))
                .toList();
    }

    static JsonObject json(String text) {
        try (JsonReader reader = Json.createReader(new StringReader(text))) {
            return reader.readObject();
        }
    }

    @Override
    public void close() {
        targets.stop(0);
        process.destroyForcibly().onExit().join();
    }
}
