// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.github.backstop.console.testing.CountedMBeans;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WatchSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Counts what the periodic work and an operator's actions read and write. Needs PostgreSQL's programs. */
@Tag("external")
@Tag("console")
class FleetCostTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    private final CountedMBeans mbeans = new CountedMBeans(MBeanServerFactory.newMBeanServer());
    private TestServer server;
    private FakePort orders;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = new TestServer(mbeans.server, POSTGRES.journal("one", mbeans.server, directory), directory);
        orders = server.deploy("orders", 0);
        server.deploy("refunds", 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void anActionReadsOnlyItsPort() {
        for (String action : List.of("ports/orders/stop", "ports/orders/start?server=one", "stop-ports?port=orders",
                "ports/orders/stop-everywhere", "start-ports?port=orders&everywhere=true",
                "apply-settings?port=orders")) {
            mbeans.clear();
            assertThat(server.send("POST /" + action)).as(action).startsWith("200");
            assertThat(mbeans.readForRequests()).as(action).doesNotContain("refunds");
        }
    }

    @Test
    void aChangedCounterIsPublishedInPlaceWhileAllPeriodicWorkSharesOneReading() {
        IntStream.range(0, 6).forEach(earlyPoll -> server.fleet.known().refresh());
        await().until(() -> column("select port from backstop_port").size() == 2);
        POSTGRES.sql("create table deleted (port varchar); "
                + "create rule noted as on delete to backstop_port do also insert into deleted values (old.port)");
        WatchSettings settings = new WatchSettings(Duration.ofHours(1), Optional.of(URI.create("http://127.0.0.1:1/")),
                Duration.ofHours(1), "");
        long began = System.nanoTime();
        mbeans.clear();

        try (Watch watch = server.watch(settings)) {
            watch.start();
            orders.with("Committed", 7L);
            await().until(() -> column("select port from backstop_port where committed = 7").contains("orders"));
        }

        long readings = mbeans.ports(CountedMBeans.READ).stream().filter("refunds"::equals).count();
        long allowed = 2 + Duration.ofNanos(System.nanoTime() - began).dividedBy(Duration.ofMillis(2500));
        assertAll(() -> assertThat(readings).isBetween(1L, allowed),
                () -> assertThat(column("select port from deleted")).isEmpty());
    }

    @Test
    void aRowThatTheDatabaseHasLostReturnsWithTheNextChange() {
        await().until(() -> column("select port from backstop_port").size() == 2);
        POSTGRES.sql("delete from backstop_port");

        server.send("POST /ports/orders/stop");

        await().untilAsserted(() -> assertThat(column("select port from backstop_port")).contains("orders"));
    }

    private List<String> column(String query) {
        return server.journal.database()
                .transaction(connection -> Sql.query(connection, query, row -> row.getString(1)));
    }
}
