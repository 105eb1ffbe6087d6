// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What migrate writes for Payara loses no row when the database stops under load. */
@Tag("databases")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // each step has a limit of its own
class PayaraMigratedStopsIT {
    private static final int STOPS = 8;
    private static final int ORDERS_PER_STOP = 300;
    private static final int ROWS_BEFORE_A_STOP = 30;
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private final List<String> sent = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eightStopsLoseNoRow(boolean profile, @TempDir Path temporary) throws Exception {
        try (MigratedShop migrated = new MigratedShop(getClass().getSimpleName(), temporary);
                GuidePayara payara = new GuidePayara(migrated.shop)) {
            Installation shop = migrated.shop;
            payara.startANewDomain();
            migrated.migrate(profile ? " --profile production" : "");
            migrated.handOverTheMqsc();
            payara.start(migrated.install("payara"));

            for (int stop = 0; stop < STOPS; stop++) {
                stopUnderLoad(shop);
            }

            await().atMost(LONGEST).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertExact(shop));
            if (profile) {
                assertThat(shop.queues().depth("SHOP.ORDERS.BOQ")).as("good orders that were moved").isZero();
            }
        }
    }

    private void stopUnderLoad(Installation shop) throws SQLException {
        List<String> orders = IntStream.range(sent.size(), sent.size() + ORDERS_PER_STOP).mapToObj(String::valueOf)
                .toList();
        int before = rows(shop).size();
        sent.addAll(orders);
        shop.queues().send("SHOP.ORDERS", orders);
        await().atMost(LONGEST).pollInterval(Duration.ofMillis(20))
                .until(() -> rows(shop).size() >= before + ROWS_BEFORE_A_STOP);
        assertThat(shop.queues().depth("SHOP.ORDERS")).as("orders that wait at the stop").isPositive();
        shop.database().stop("fast");
        shop.database().start();
    }

    /** Without the profile, an outage moves good orders at BOTHRESH, as on WebSphere. */
    private void assertExact(Installation shop) throws SQLException {
        assertThat(shop.queues().depth("SHOP.ORDERS")).isZero();
        assertThat(shop.database().inDoubt()).isEmpty();
        List<String> found = new ArrayList<>(rows(shop));
        assertThat(shop.queues().texts("SHOP.REPLIES")).containsExactlyInAnyOrderElementsOf(found);
        found.addAll(shop.queues().texts("SHOP.ORDERS.BOQ"));
        assertThat(found).containsExactlyInAnyOrderElementsOf(sent);
    }

    private static List<String> rows(Installation shop) throws SQLException {
        return shop.database().query("select body from booked");
    }
}
