// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WebhookReceiver;
import io.github.backstop.port.status.Condition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the tables of 2b354823. On the server "one", seven messages of LP.ORDERS kept failing, and the webhook had
 * answered with Retry-After. In PostgreSQL, a server that records no ports ran LP.OLD. Never change these files.
 */
@Tag("slow")
class FailingTablesTest {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released/2b354823");

    @TempDir
    private Path directory;

    @Test
    void opensOnH2() throws Exception {
        try (TestServer later = TestServer.onReleasedH2(FILES, directory)) {
            assertSendsTheAlertAndItsEnd(later);
        }
    }

    /** Needs PostgreSQL's programs. */
    @Nested
    @Tag("external")
    class OnPostgres {
        @RegisterExtension
        static final SharedPostgres POSTGRES = new SharedPostgres();

        @Test
        void opensBesideTheServerThatWroteIt() throws Exception {
            POSTGRES.sql(Files.readString(FILES.resolve("postgres.sql")));
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour'");

            try (TestServer later = TestServer.start("later", POSTGRES, directory)) {
                assertThat(later.fleet.view().ports()).filteredOn(port -> port.name().equals("LP.ORDERS"))
                        .singleElement().satisfies(port -> {
                            assertThat(port.worst().condition().kind()).isEqualTo(Condition.FAILING);
                            assertThat(port.figures().failing().text()).contains("7 messages", "03:19");
                        });
                POSTGRES.sql("update backstop_server set seen_at = now() - interval '1 hour' where name = 'one'");
                await().until(() -> later.fleet.view().ports().size() == 1);
                assertSendsTheAlertAndItsEnd(later);
                assertThat(later.fleet.known().all()).containsOnlyKeys("LP.ORDERS", "LP.OLD");
            }
        }
    }

    /** Only the stored alert can tell the server that the trouble had begun. */
    private static void assertSendsTheAlertAndItsEnd(TestServer server) throws Exception {
        server.deploy("LP.ORDERS", 0);
        server.journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_notification set made_at = current_timestamp, tried_at = null"));
        try (WebhookReceiver chat = new WebhookReceiver(); Watch watch = server.watch(chat.settings(0))) {
            AtomicInteger seconds = new AtomicInteger();
            await().untilAsserted(() -> {
                watch.runAt(Instant.now().plusSeconds(seconds.getAndAdd(60)));
                assertThat(chat.events()).filteredOn(event -> event.startsWith("failing"))
                        .containsExactly("failing firing LP.ORDERS", "failing resolved LP.ORDERS");
            });
            assertThat(chat.accepted.get(0).getInt("messages")).isEqualTo(7);
            assertThat(chat.accepted.get(0).getString("condition")).isEqualToIgnoringCase("failing");
        }
    }
}
