// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Failure;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.ports.CommandEffect;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WebhookReceiver;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Scope;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the tables of 4258050b. Recovery waited for a database and held up LP.ORDERS, LP.REFUNDS had no queue, and the
 * webhook was down. One delivery had failed at its commit, and one without an exception. Never change these files.
 *
 * <p>In those of 0.8.0, a poison message had stopped the durable subscriber LP.NEWS. On H2 it failed again after the
 * console had ended, which left the spool. On PostgreSQL an operator had stopped LP.ORDERS on all servers, and started
 * LP.REFUNDS, which had no queue.
 *
 * <p>In those of 0.9.0, another consumer had LP.NEWS's subscription, LP.ODRERS had no queue, the server "two" had
 * crashed, and the webhook was down.
 */
@Tag("slow")
class RecoveryTablesTest {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released/4258050b");
    private static final Path FILES_0_8_0 = FILES.resolveSibling("13926610");

    @TempDir
    private Path directory;

    @Test
    void opensOnH2() throws Exception {
        try (TestServer later = TestServer.onReleasedH2(FILES, directory)) {
            assertKeepsTheFailures(later);
            assertSends(later, "recovery_waiting firing database shop on server@vm");
        }
    }

    @Test
    void keepsTheSubscriptionsQueueOnH2AndInTheSpool() throws Exception {
        String queue = "SYSTEM.MANAGED.DURABLE.01A2CE9CE4AC0001";
        Files.copy(FILES_0_8_0.resolve("entries.spool1"), directory.resolve("entries.spool1"));

        try (TestServer later = TestServer.onReleasedH2(FILES_0_8_0, directory)) {
            assertThat(failures(later)).extracting(Failure::deliveryCount, Failure::queue, Failure::subscriptionQueue)
                    .containsExactly(tuple(2, "news", queue), tuple(1, "news", queue));
            assertThat(subscribersQueues(later))
                    .isEqualTo(new KnownPort.Queues("QM1_2027-01-01_00.18.38", queue, "", "BOQ"));
        }
    }

    /** Needs PostgreSQL's programs. */
    @Nested
    @Tag("external")
    class OnPostgres {
        @RegisterExtension
        static final SharedPostgres POSTGRES = new SharedPostgres();

        @Test
        void anotherServerShowsThePortsAndTheUpgradedOneEndsTheAlert() throws Exception {
            POSTGRES.sql(Files.readString(FILES.resolve("postgres.sql")));
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour'");
            try (TestServer other = TestServer.start("other", POSTGRES, directory)) {
                await().untilAsserted(() -> assertThat(other.overview()).contains("1 stalled, 1 stopped"));
                assertThat(other.fleet.view().ports()).extracting(port -> port.worst().reason()).asString().contains(
                        "queue REFUNDS does not exist; details: MQRC_UNKNOWN", "is waiting for database shop");
                assertKeepsTheFailures(other);
            }

            POSTGRES.sql("update backstop_server set seen_at = now() - interval '1 hour'");
            try (TestServer upgraded = TestServer.start("one", POSTGRES, directory)) {
                assertSends(upgraded, "recovery_waiting firing database shop on one",
                        "recovery_waiting resolved database shop on one");
            }
        }

        @Test
        void keepsTheSubscriptionsQueueEachPortsStatusAndACommandsEffect() throws Exception {
            String queue = "SYSTEM.MANAGED.DURABLE.01A2CE9E02040001";
            String startOfRefunds = "611fc37c-3d38-4880-8ba9-2832c2242086";
            String noStock = "java.lang.IllegalStateException: no stock at shop.Stock.take(Stock.java:7)";
            String noQueue = "queue REFUNDS does not exist; define it, or correct its name and restart the "
                    + "application; details: queue:///REFUNDS of queue manager at 127.0.0.1(40111) channel "
                    + "SYSTEM.DEF.SVRCONN: JMSWMQ2008: Failed to open MQ queue 'REFUNDS'. "
                    + "(MQRC_UNKNOWN_OBJECT_NAME 2085)";
            POSTGRES.sql(Files.readString(FILES_0_8_0.resolve("postgres.sql")));
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour'");

            try (TestServer other = TestServer.start("other", POSTGRES, directory)) {
                assertThat(failures(other)).extracting(Failure::queue, Failure::subscriptionQueue)
                        .containsExactly(tuple("news", queue));
                assertThat(subscribersQueues(other))
                        .isEqualTo(new KnownPort.Queues("QM1_2027-01-01_00.19.51", queue, "", "BOQ"));

                List<FleetPort> ports = await().until(() -> other.fleet.view().ports(), read -> !read.isEmpty());
                assertThat(ports).extracting(port -> port.worst().condition().status())
                        .extracting(PortStatus::scope, PortStatus::waitNames, PortStatus::cause)
                        .containsExactly(tuple(Scope.SERVER, "START", noStock), tuple(Scope.FLEET, "START", ""),
                                tuple(Scope.NONE, "CONNECTION", noQueue));

                List<CommandRows.Answer> answers = other.journal.database()
                        .transaction(connection -> CommandRows.answers(connection, startOfRefunds));
                assertThat(answers.get(0).result().flatMap(CommandRows.Result::effect))
                        .contains(new CommandEffect(Condition.RECOVERING, "could not connect: " + noQueue));
            }
        }

        @Test
        void anotherServerGivesTheFactsOfAPortOf0100() throws Exception {
            String facts = Files.readString(FILES.resolveSibling("0d389039").resolve("port-facts.txt")).strip();
            POSTGRES.sql(Files.readString(FILES.resolveSibling("d2fd736f").resolve("postgres.sql")));
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour' where name = 'one'");
            try (TestServer other = TestServer.start("other", POSTGRES, directory)) {
                await().until(() -> !other.fleet.view().ports().isEmpty());
                POSTGRES.sql("update backstop_port set label = 'Retrying', fault = '', remedy = '', "
                        + "traits = 'ORDERED,TRIES_NEXT,SEVERAL_FAILED', facts = '" + facts + "'");

                FleetPort port = await().until(() -> other.fleet.view().ports().get(0),
                        read -> read.worst().condition().kind() == Condition.RETRYING);
                assertThat(Diagnoses.of(port, port.worst()).text()).contains("is full (MQRC_Q_FULL 2053)",
                        "to BOQ after 2 minutes only if a later one succeeds", "raise its MAXDEPTH. Do not move");
                assertThat(FactsColumn.write(port.worst().condition().details().facts())).contains(facts.split("&"));
            }
        }

        @Test
        void keepsEachPortsDiagnosisAndEndsTheAlertOfAServerThatReturns() throws Exception {
            POSTGRES.sql(Files.readString(FILES.resolveSibling("d2fd736f").resolve("postgres.sql")));
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour' where name = 'one'");
            POSTGRES.sql("update backstop_server set seen_at = now() - interval '1 hour' where name = 'two'");

            try (TestServer two = TestServer.start("two", POSTGRES, directory)) {
                List<FleetPort> ports = await().until(() -> two.fleet.view().ports(), read -> !read.isEmpty());
                assertThat(ports).extracting(port -> port.worst().condition())
                        .extracting(one -> one.status().waitNames(), one -> one.details().traitNames(),
                                one -> one.details().fault().remedy())
                        .containsExactly(tuple("CONNECTION,SUBSCRIPTION", "",
                                        "if both need every publication, give each its own clientId"),
                                tuple("CONNECTION", "ORDERED,UNLIMITED_RECONNECTION",
                                        "define the queue, or correct its name and restart the application"));
                assertThat(ports.get(1).worst().condition().details().fault().problem())
                        .isEqualTo("cannot read its queue at 127.0.0.1(42159): queue ODRERS does not exist");
                assertSends(two, "server_gone firing two", "server_gone resolved two");
            }
        }
    }

    private static KnownPort.Queues subscribersQueues(TestServer server) {
        server.fleet.known().refresh();
        return server.fleet.known().all().get("LP.NEWS").queues();
    }

    private static List<Failure> failures(TestServer server) {
        return server.journal.history(HistoryQuery.latest(100)).stream().flatMap(entry -> entry.failure().stream())
                .toList();
    }

    private static void assertKeepsTheFailures(TestServer server) {
        List<Failure> failures = failures(server);
        assertThat(failures).extracting(one -> Cause.of(one.exceptionClass(), one.frame(), one.trace()).groupId())
                .containsExactly("ff202736b0b83952", "b707cf2dd9443cd4");
        assertThat(failures.get(0).trace()).contains("See the server's log before ", "orb-thread-1");
    }

    private static void assertSends(TestServer server, String... events) throws Exception {
        server.journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_notification set made_at = current_timestamp, tried_at = null"));
        try (WebhookReceiver chat = new WebhookReceiver(); Watch watch = server.watch(chat.settings(0))) {
            await().untilAsserted(() -> {
                watch.runAt(Instant.now());
                assertThat(chat.events()).containsSubsequence(events);
            });
        }
    }
}
