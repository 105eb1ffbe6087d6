// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WebhookReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the tables of 29b144cf. The server "one" had two of IBM's clients, and "two" no adapter. The messages of
 * LP.CLAIMS kept failing and filled its queue, and the webhook was down. Two beans had taken over the fleet-wide stop
 * of shop/Reader, and Orders was then started. Never change these files.
 */
@Tag("slow")
class FillingTablesTest {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released/29b144cf");
    private static final String RELEASE = "0.6.0 (commit 29b144cfc2ba)";
    private static final String ORDERS = "shop/Reader::Orders";
    private static final String REFUNDS = "shop/Reader::Refunds";

    @TempDir
    private Path directory;

    @Test
    void opensOnH2() throws Exception {
        try (TestServer later = TestServer.onReleasedH2(FILES, directory)) {
            assertSendsTheAlertsAndKnowsThePorts(later);
        }
    }

    /** Needs PostgreSQL's programs. */
    @Nested
    @Tag("external")
    class OnPostgres {
        @RegisterExtension
        static final SharedPostgres POSTGRES = new SharedPostgres();

        @Test
        void opensBesideTheServersThatWroteIt() throws Exception {
            POSTGRES.sql(Files.readString(FILES.resolve("postgres.sql")));
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour'");

            try (TestServer later = TestServer.start("later", POSTGRES, directory)) {
                FleetView view = later.fleet.view();
                List<Releases> releases = view.servers().stream().filter(server -> !later.fleet.isSelf(server))
                        .map(FleetServer::releases).toList();
                assertThat(releases.stream().flatMap(Releases::ofBackstop)).hasSize(3).containsOnly(RELEASE);
                assertThat(releases.stream().flatMap(Releases::ofClient)).containsExactly("10.0.1.0", "9.4.5.0");
                assertThat(view.ports()).extracting(port -> port.failing().reason())
                        .contains("most frequent cause: shop.NoStock: sold out");

                for (String bean : List.of(ORDERS, REFUNDS)) {
                    new FakePort(bean, "STARTED").with("Application", bean).obeying().in(later.jmx);
                }
                await().until(() -> later.state(REFUNDS).equals("STOPPED"));
                assertSendsTheAlertsAndKnowsThePorts(later);
                assertThat(later.state(ORDERS)).isEqualTo("STARTED");
            }
        }
    }

    /** Only the stored alert can tell the server that the queue had been filling. */
    private static void assertSendsTheAlertsAndKnowsThePorts(TestServer server) throws Exception {
        server.deploy("LP.CLAIMS", 0).watching("INPUT", "CLAIMS", 0, 10, "");
        server.journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_notification set made_at = current_timestamp, tried_at = null"));
        try (WebhookReceiver chat = new WebhookReceiver(); Watch watch = server.watch(chat.settings(0))) {
            AtomicInteger seconds = new AtomicInteger();
            await().untilAsserted(() -> {
                watch.runAt(Instant.now().plusSeconds(seconds.getAndAdd(60)));
                assertThat(chat.events()).contains("backed_out firing BOQ")
                        .filteredOn(event -> event.startsWith("filling"))
                        .containsExactly("filling firing CLAIMS", "filling resolved CLAIMS");
            });
            assertThat(chat.accepted).extracting(body -> body.getString("reason"))
                    .contains("most frequent cause: shop.NoStock: (text hidden)");
        }
        assertThat(server.fleet.known().all()).containsOnlyKeys("LP.CLAIMS", ORDERS, REFUNDS);
    }
}
