// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.watch.ListedOrphans;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WebhookReceiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Opens the stored alerts of releases. Never change these files. Needs PostgreSQL's programs. */
@Tag("console")
class AlertTablesTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released");

    @TempDir
    private Path directory;
    private Instant now = Instant.now();

    private TestServer open(String file, String answering, String name) throws Exception {
        POSTGRES.sql(Files.readString(FILES.resolve(file)));
        POSTGRES.sql("update backstop_server set seen_at = now() - interval '1 hour'; update backstop_server set "
                + "seen_at = now() + interval '1 hour' where name = '" + answering + "'");
        TestServer server = TestServer.start(name, POSTGRES, directory);
        await().until(() -> !server.fleet.view().ports().isEmpty());
        return server;
    }

    private void look(Watch watch) {
        now = now.plusSeconds(60);
        watch.runAt(now);
    }

    @Test
    void thoseWithoutAnActionAreNotSentAgain() throws Exception {
        try (TestServer later = open("d2fd736f/postgres.sql", "one", "later");
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = later.watch(chat.settings(0))) {
            POSTGRES.sql("delete from backstop_notification");
            IntStream.range(0, 5).forEach(more -> look(watch));

            assertThat(chat.events()).isEmpty();
            List<String> actions = later.journal.database().transaction(connection ->
                    Sql.query(connection, "select actions from backstop_alert", row -> row.getString(1)));
            assertThat(actions).isNotEmpty().doesNotContain("");
        }
    }

    /** Here and on H2, recovery on "one" had left branches, and its bean's reply queue was full. */
    @Test
    void anotherServerReadsTheCauseOfOneAndDoesNotSendItAgain() throws Exception {
        try (TestServer later = open("0d389039/postgres.sql", "one", "later");
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = later.watch(chat.settings(0))) {
            IntStream.range(0, 5).forEach(more -> look(watch));

            assertThat(chat.events()).isEmpty();
            FleetPort port = later.fleet.view().ports().get(0);
            assertThat(Diagnoses.of(port, port.worst()).text()).contains("(MQRC_Q_FULL 2053)", "raise its MAXDEPTH");
        }
    }

    /** The ordered port on "one" waited at a failed message that had ten minutes to live. */
    @Test
    void anotherServerReadsTheExceptionAndTheExpiryOfOne() throws Exception {
        try (TestServer later = open("6f2b6c70/postgres.sql", "one", "later");
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = later.watch(chat.settings(0))) {
            IntStream.range(0, 5).forEach(more -> look(watch));
            assertThat(chat.events()).isEmpty();

            POSTGRES.sql("delete from backstop_alert");

            await().untilAsserted(() -> {
                look(watch);
                assertThat(chat.accepted).singleElement().asString()
                        .contains("The exception is java.io.IOException.", "expire while they wait");
            });
        }
    }

    /** Every delivery on "shop-b" had failed, and it was between two pauses. */
    @Test
    void anotherServerWaitsForTheCommitOfTheOneThatPaused() throws Exception {
        try (TestServer later = open("246ec61c/postgres.sql", "shop-b", "later");
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = later.watch(chat.settings(0))) {
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour' where name = 'shop-a'; "
                    + "update backstop_port set flows = true");
            await().until(() -> later.fleet.view().ports().get(0), port -> port.flows() && port.servers() == 2);
            IntStream.range(0, 5).forEach(more -> look(watch));
            assertThat(chat.events()).isEmpty();

            POSTGRES.sql("update backstop_port set facts = replace(facts, 'doubt=OPEN', 'doubt=LAPSED')");

            await().untilAsserted(() -> {
                look(watch);
                assertThat(chat.accepted).singleElement().asString().contains("on server shop-b", "may remain there");
            });
        }
    }

    /** On "one", LP.ORDERS was paused, and LP.REFUNDS waited for recovery. */
    @Test
    void anotherServerReadsThePauseOfOneAndTheRemedyOfItsWait() throws Exception {
        try (TestServer later = TestServer.start("later", POSTGRES, directory)) {
            POSTGRES.sql(Files.readString(FILES.resolve("246ec61c/ports.sql"))
                    + "update backstop_server set seen_at = now() + interval '1 hour' where name = 'one'");

            List<FleetPort> ports = await().until(() -> later.fleet.view().ports(), found -> found.size() == 2);

            assertThat(ports).filteredOn(port -> port.name().equals("LP.ORDERS")).extracting(FleetPort::doubts)
                    .containsExactly(Map.of("one", Doubt.PAUSED));
            assertThat(ports).filteredOn(port -> port.name().equals("LP.REFUNDS"))
                    .flatExtracting(port -> Diagnoses.of(port, port.worst()).brief()).last().asString()
                    .contains("waiting for database shop", "delete /srv/shop/backstop/shop.database");
        }
    }

    /**
     * On "one", an operator had moved the message that stopped LP.ORDERS, LP.REFUNDS waited at a value that is no
     * number, and the user of LP.RETURNS lacked an authority. Another server had asked for the queues of LP.ORDERS.
     */
    @Test
    void anotherServerReadsTheCountsRemediesAndAlertsOfOne() throws Exception {
        try (TestServer later = open("0.15.0/postgres.sql", "one", "later");
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = later.watch(chat.settings(0))) {
            POSTGRES.sql("update backstop_port_queues set read_at = now() + interval '1 hour'");
            IntStream.range(0, 5).forEach(more -> look(watch));
            List<FleetPort> ports = later.fleet.view().ports();

            assertThat(chat.events()).as("only the server that asked is new").containsExactly("server_gone firing two");
            assertThat(ports).extracting(FleetPort::name, port -> port.figures().movedByOperators(),
                    port -> Diagnoses.of(port, port.worst()).code()).containsExactly(tuple("LP.ORDERS", 1L, "start"),
                            tuple("LP.REFUNDS", 0L, "read-and-move"), tuple("LP.RETURNS", 0L, "remedy-61fdad13+start"));
            assertThat(later.fleet.known().all().get("LP.ORDERS").queues())
                    .isEqualTo(new KnownPort.Queues("QM1_2027-01-09_09.23.33", "ORDERS", "ORDERS", "BOQ"));
            assertThat(Diagnoses.of(ports.get(0)).get(0).problem()).isEqualTo("ready to start");
            assertThat(Diagnoses.of(ports.get(2)).get(0).fix().commands()).containsExactly("backstop doctor");
            QueueReport report = await().until(() -> later.fleet.queuesElsewhere(Set.of("LP.ORDERS")),
                    found -> !found.isEmpty()).get("LP.ORDERS");
            assertThat(report.figures().polledAt()).contains(Instant.parse("2027-01-09T09:23:45.785746Z"));
        }
    }

    /** The values are those that 0.15.0 stores for such a port. */
    @Test
    void anotherServerWarnsOfTheMissingBackoutQueueOfOne() throws Exception {
        try (TestServer later = open("0.15.0/postgres.sql", "one", "later")) {
            POSTGRES.sql("update backstop_port set state = 'STARTED', label = 'Started', stopped_by = '', "
                    + "waits_for = '', traits = 'BACKOUT_QUEUE_MISSING' where port = 'LP.ORDERS'");

            await().untilAsserted(() -> assertThat(later.overview()).contains("Its backout queue does not exist"));
        }
    }

    @Test
    void theyKeepTheirActionsAndWitnessesOnH2() throws Exception {
        try (TestServer later = TestServer.onReleasedH2(FILES.resolve("0d389039"), directory)) {
            List<String> alerts = later.journal.database().transaction(connection -> Sql.query(connection,
                    "select concat_ws('|', kind, subject, actions, witnesses, servers) from backstop_alert",
                    row -> row.getString(1)));

            assertThat(alerts).containsExactlyInAnyOrder("PAUSED|LP.ORDERS|remedy-52817679+keep||1",
                    "ORPHANED_BRANCHES|queue manager QM1 on one|FOUND|2027-01-02T02:39:30.132Z|0");
        }
    }

    /** Recovery on "one" had left branches, Spring Boot's "old" was gone, and "dock-a" had lost its queue manager. */
    @Test
    void theirActionsAndWitnessesDecideHowTheyEnd() throws Exception {
        try (TestServer later = open("0d389039/alerts.sql", "dock-a", "later")) {
            assertThat(later.overview()).contains("On server one, recovery after a crash has left prepared branches");
        }
        try (TestServer one = TestServer.start("one", POSTGRES, directory);
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = one.watch(chat.settings(0))) {
            ListedOrphans.in(one.jmx, "EMPTY QM1");
            one.fleet.retire("ORDERS");

            await().untilAsserted(() -> {
                look(watch);
                assertThat(chat.events()).containsExactlyInAnyOrder("server_gone resolved old",
                        "orphaned_branches resolved queue manager QM1 on one");
            });
            assertThat(chat.accepted).asString().contains("may have been repeated").doesNotContain("locked");
        }
    }
}
