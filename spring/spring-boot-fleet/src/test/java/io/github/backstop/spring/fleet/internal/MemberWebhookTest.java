// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.fleet.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.github.backstop.fleet.watch.WatchSettings;
import io.github.backstop.fleet.watch.WebhookProbe;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class MemberWebhookTest {

    @Test
    void aMemberCallsTheWebhookWithoutAServersLibraries() throws IOException {
        List<String> bodies = new CopyOnWriteArrayList<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.createContext("/", request -> {
            bodies.add(new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            request.sendResponseHeaders(204, -1);
            request.close();
        });
        receiver.start();
        try {
            Properties system = new Properties();
            system.setProperty("backstop.webhook.url", "http://127.0.0.1:" + receiver.getAddress().getPort() + "/");

            new WebhookProbe(WatchSettings.of(system), "orders@a").send(Instant.EPOCH);

            assertThat(bodies).singleElement().asString().contains("\"server\":\"orders@a\"");
        } finally {
            receiver.stop(0);
        }
    }
}
