// SPDX-License-Identifier: Apache-2.0
package example.orders;

import static example.orders.Shop.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Needs PostgreSQL's programs, and takes minutes. */
@Tag("spring")
class SurvivalTest {
    @TempDir
    private Path directory;

    @Test
    void nothingIsLostAndOnlyPoisonIsBackedOut() throws Exception {
        String[] settings = {"--backstop.retry-for=45s", "--backstop.maximum-redelivery-delay=4s",
            "--backstop.outage-pause-limit=5s", "--spring.datasource.hikari.connection-timeout=1000"};
        try (Shop shop = new Shop(directory)) {
            shop.start(settings);

            busy(shop, "one");
            shop.postgres.stop();
            until("a pause", () -> shop.port().contains("\"paused\":true"));
            shop.postgres.start();
            shop.requireBackedOutOnly("one");

            // The service fails for a third of the orders, for a time, and never knows order -1.
            shop.prices.status = order -> order < 0 ? 404 : order % 3 == 0 ? 500 : 200;
            shop.order(90, "-1");
            until("the other orders", () -> shop.depth("ORDERS") == 31);
            await().during(Duration.ofSeconds(10)).atMost(Duration.ofMinutes(1))
                    .until(() -> shop.depth("ORDERS.BACKOUT") == 1);
            shop.prices.status = order -> order < 0 ? 404 : 200;
            shop.requireBackedOutOnly("one", "-1");

            busy(shop, "two");
            shop.queueManager.close();
            shop.startQueueManager();
            shop.requireBackedOutOnly("one", "-1", "two");

            busy(shop, "three");
            shop.application.destroyForcibly().waitFor();
            assertThat(shop.depth("ORDERS")).as("orders that the kill left").isPositive();
            shop.start(settings);
            shop.requireBackedOutOnly("one", "-1", "two", "three");

            assertThat(shop.actuator().post().uri("/listenerports/ORDERS").body(Map.of("action", "stop")).retrieve()
                    .body(String.class)).contains("\"stoppedBy\":\"OPERATOR\"");
            shop.application.destroy();
            shop.application.waitFor();
            shop.start(settings);
            assertThat(shop.port()).as("an operator's stop lasts").contains("\"stoppedBy\":\"OPERATOR\"");
        }
    }

    /** Returns in the middle of a backlog. */
    private static void busy(Shop shop, String poison) throws Exception {
        int before = shop.depth("CONFIRMATIONS");
        shop.order(600, poison);
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1))
                .until(() -> shop.depth("CONFIRMATIONS") > before + 20);
    }

    /** With no profile, one consumer and BOTHRESH(3). */
    @ParameterizedTest
    @CsvSource({"database, 20, 30000", "database, 100, 30000", "database, 20, 250", "service, 20, 30000",
        "service, 100, 30000"})
    void outageDetectionAloneOutlastsAnOutage(String what, int seconds, int poolWaitMillis) throws Exception {
        try (Shop shop = new Shop(directory)) {
            shop.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(3)");
            shop.start("--backstop.profile=none", "--backstop.outage-detection=true",
                    "--backstop.poison-exceptions=", "--orders.concurrency=1",
                    "--spring.datasource.hikari.connection-timeout=" + poolWaitMillis);
            if (what.equals("database")) {
                shop.postgres.stop();
            } else {
                shop.prices.status = order -> 503;
            }
            String[] poison = {"one", "two", "three", "four"};
            shop.order(100, poison);
            await().during(Duration.ofSeconds(seconds)).atMost(Duration.ofSeconds(seconds + 60))
                    .until(() -> shop.depth("ORDERS.BACKOUT") <= poison.length);
            if (what.equals("database")) {
                shop.postgres.start();
            }
            shop.prices.status = order -> 200;
            shop.requireBackedOutOnly(poison);
        }
    }
}
