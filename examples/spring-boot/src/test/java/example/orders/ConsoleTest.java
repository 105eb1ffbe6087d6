// SPDX-License-Identifier: Apache-2.0
package example.orders;

import static example.orders.Shop.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.CookieManager;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.util.FileSystemUtils;
import org.springframework.web.client.RestClient;

/** Starts the shipped console set-up. -Ddistribution names an unzipped distribution that holds payara-micro.jar. */
@Tag("spring")
class ConsoleTest {
    private final int port = Shop.freePort();
    private final RestClient console = RestClient.builder().baseUrl("http://127.0.0.1:" + port + "/backstop")
            .requestFactory(new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1).cookieHandler(new CookieManager()).build()))
            .defaultHeaders(headers -> headers.setBasicAuth("operator", "sesame")).build();

    @Test
    void aConsoleWithoutAnAdapterShowsResendsAndStops(@TempDir Path directory, @TempDir Path server) throws Exception {
        String[] settings = {"--backstop.journal.data-source=dataSource",
            "--backstop.poison-exceptions=org.springframework.web.client.HttpClientErrorException"};
        try (Shop shop = new Shop(directory)) {
            shop.start(settings);
            shop.prices.status = order -> order < 3 ? 404 : 200;
            shop.order(10);
            Process micro = startConsole(server, shop.postgres);
            try {
                until("the port", () -> get("fleet/ports").contains("ORDERS"));
                assertThat(get("fleet/ports/ORDERS")).contains("orders@", "STARTED");
                assertThat(get("ports/ORDERS")).contains("\"source\":\"resource adapter\"",
                        "\"sourceLabel\":\"all ports\"", "\"sourceLabel\":\"this port\"");
                until("the cause", () -> get("failure-groups?scope=fleet").contains("HttpClientErrorException"));

                shop.prices.status = order -> 200;
                post("jobs/resend?scope=fleet&all=true");
                until("the resend", () -> shop.depth("CONFIRMATIONS") == 10);
                shop.requireBackedOutOnly();

                post("stop-ports?port=ORDERS&everywhere=true");
                assertThat(shop.port()).contains("\"stoppedBy\":\"OPERATOR\"");
                shop.application.destroy();
                shop.application.waitFor();
                shop.order(1);
                shop.start(settings[0], "--backstop.state-retention=none");
                assertThat(shop.port()).as("stopped before its first delivery")
                        .contains("\"stoppedBy\":\"OPERATOR\"", "\"delivered\":0");
                // The console's list may be three seconds old, and it starts only the ports on that list.
                until("the new instance", () -> get("fleet/ports").contains("ORDERS"));
                post("start-ports?port=ORDERS&everywhere=true");
                shop.requireBackedOutOnly();
            } finally {
                micro.destroyForcibly().waitFor();
            }
        }
    }

    private Process startConsole(Path server, Postgres postgres) throws Exception {
        Path distribution = Path.of(Objects.requireNonNull(System.getProperty("distribution"), "set -Ddistribution"));
        FileSystemUtils.copyRecursively(distribution.resolve("setup"), server.resolve("setup"));
        Files.createDirectory(server.resolve("deploy"));
        for (String file : new String[] {"deploy/backstop-console.war", "payara-micro.jar"}) {
            Files.copy(distribution.resolve(file), server.resolve(file));
        }
        Files.copy(Path.of(Class.forName("org.postgresql.Driver").getProtectionDomain().getCodeSource().getLocation()
                .toURI()), server.resolve("postgresql.jar"));
        Files.writeString(server.resolve("operator.password"), "AS_ADMIN_USERPASSWORD=sesame\n");
        ProcessBuilder micro = new ProcessBuilder(Shop.JAVA, "-XX:TieredStopAtLevel=1", "@setup/console/micro.args",
                "--port", String.valueOf(port)).directory(server.toFile()).redirectErrorStream(true)
                .redirectOutput(new File("console.log"));
        micro.environment().putAll(Map.of("DB_HOST", "127.0.0.1", "DB_PORT", String.valueOf(postgres.port),
                "DB_NAME", "postgres", "DB_USER", "shop", "DB_PASSWORD", "unused"));
        return micro.start();
    }

    private String get(String route) {
        return console.get().uri("/api/" + route).accept(MediaType.APPLICATION_JSON).retrieve().body(String.class);
    }

    private void post(String route) {
        console.post().uri("/api/" + route).accept(MediaType.APPLICATION_JSON)
                .header("X-Backstop-Token", new JSONObject(get("session")).getString("token")).retrieve()
                .toBodilessEntity();
    }
}
