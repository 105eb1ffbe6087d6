// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static io.github.backstop.fleet.queues.Action.REDRIVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.actions.StoredItems;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.Logins;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetMXBean;
import io.github.backstop.port.management.RedriveJobsMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.zip.GZIPInputStream;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the tables of jobs, logins and the fleet as 0.3.0 wrote them: a move that was interrupted after the first of
 * three messages, a finished redrive, a delete that can be undone, and a login. On PostgreSQL there is also a server
 * whose port was stopped everywhere, and a search. Never change these files; a later version adds its own.
 */
class SharedTablesTest {
    private static final Requester OPERATOR = new Requester("olga", true);
    private static final Instant LOGGED_IN = Instant.parse("2026-01-01T00:00:00Z");
    private static final String COOKIE = "1".repeat(64) + "-" + "2".repeat(64) + "-" + "3".repeat(64);
    /** Leaves the tables that the first console with jobs and a fleet made. */
    private static final String TO_FIRST_TABLES = """
            alter table backstop_server drop column public_key;
            alter table backstop_job drop column seen;
            alter table backstop_job drop column last_refusal;
            alter table backstop_job_item drop column seen;
            drop table backstop_call, backstop_search_match, backstop_search, backstop_port_queues;
            """;

    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    @TempDir
    private Path directory;

    @Test
    void opensOnH2AlsoWithoutTheLaterColumns() throws IOException {
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("shared-tables-1.mv.db.gz"))) {
            Files.copy(in, directory.resolve("journal.mv.db"));
        }
        try (Journal journal = Journal.inDirectory(directory, jmx)) {
            await().until(journal::flush);

            assertHasTheJobs(journal, 2);
            assertHasTheLogin(journal);
            journal.database().transaction(connection -> {
                Sql.execute(connection, TO_FIRST_TABLES);
                return null;
            });
        }

        try (Journal journal = Journal.inDirectory(directory, jmx)) {
            await().until(journal::flush);
            assertHasTheJobs(journal, 0);
        }
    }

    /** Needs PostgreSQL's programs. */
    @Nested
    @Tag("external")
    class OnPostgres {
        @RegisterExtension
        static final SharedPostgres POSTGRES = new SharedPostgres();

        @Test
        void opens() throws IOException {
            POSTGRES.sql(text("shared-tables-1.postgres.sql"));
            // or the server would be forgotten, as it has been silent for more than a day
            POSTGRES.sql("update backstop_server set seen_at = now()");
            try (Journal journal = POSTGRES.journal("later", jmx, directory)) {
                assertHasTheJobs(journal, 2);
                assertHasTheLogin(journal);
                assertHasTheFleet(journal);
            }
        }

        @Test
        void opensWithoutTheLaterColumns() throws IOException {
            POSTGRES.sql(text("shared-tables-1.postgres.sql"));
            POSTGRES.journal("later", jmx, directory).close();
            POSTGRES.sql(TO_FIRST_TABLES + "update backstop_server set seen_at = now()");

            try (Journal journal = POSTGRES.journal("later", jmx, directory)) {
                assertHasTheJobs(journal, 0);
                assertHasTheFleet(journal);
            }
        }

        /** The file has each statement that 1ec70a2e's console sent while it ran beside a later one. */
        @Test
        void stillTakesWhatTheFirstReleaseSends() throws IOException {
            POSTGRES.sql(text("version-1.postgres.sql"));
            POSTGRES.journal("later", jmx, directory).close();

            assertThat(text("version-1.statements.sql").lines()).isNotEmpty()
                    .allSatisfy(statement -> POSTGRES.sql("prepare released as " + statement));
        }
    }

    private void assertHasTheJobs(Journal journal, int seen) {
        // the lease goes by the database's clock, whatever that shows here
        journal.database().transaction(connection ->
                Sql.update(connection, "update backstop_job set renewed_at = ?", Instant.EPOCH));
        try (FailureServices services = new FailureServices(jmx, journal, directory, () -> LOGGED_IN)) {
            assertThat(services.jobs().recent().jobs()).extracting(JobStatus::action, JobStatus::state,
                    JobStatus::total, JobStatus::done, JobStatus::targets, JobStatus::resumable,
                    job -> job.undoUntil().isPresent())
                    .containsExactly(
                            tuple(MOVE, JobState.INTERRUPTED, 3, 1, Map.of("OTHER", 3), true, false),
                            tuple(REDRIVE, JobState.DONE, 1, 1, Map.of("OTHER@QM1", 1), false, false),
                            tuple(DELETE, JobState.DONE, 1, 1, Map.of(), false, true));
            assertThat(redrives().last("LP.ORDERS").seen()).isEqualTo(seen);
            String move = services.jobs().recent().jobs().get(0).id();
            assertThatThrownBy(() -> services.jobs().resume(move, OPERATOR)).hasMessageContaining("port LP.ORDERS");
            assertThat(StoredItems.of(journal, move)).containsExactly("BOQ to OTHER", "BOQ to OTHER", "BOQ to OTHER");
        }
    }

    private RedriveJobsMXBean redrives() {
        return JMX.newMXBeanProxy(jmx, jmx.queryNames(null, null).stream()
                .filter(name -> name.toString().startsWith(RedriveJobsMXBean.NAME)).findAny().orElseThrow(),
                RedriveJobsMXBean.class);
    }

    private static void assertHasTheLogin(Journal journal) {
        try (Logins logins = new Logins(new Properties(), journal, () -> LOGGED_IN)) {
            Http http = Http.get("/api", "/ports").cookie("BACKSTOP", COOKIE);

            assertThat(logins.attach(http.request(), http.response()).caller()).contains(new Caller("operator", true));
        }
    }

    private void assertHasTheFleet(Journal journal) {
        try (Fleet fleet = new Fleet(jmx, journal.database())) {
            assertThat(fleet.servers("LP.ORDERS")).singleElement().extracting(port -> port.server().name(),
                    port -> port.condition().stoppedBy()).containsExactly("one", "OPERATOR");
            await().ignoreExceptions().until(() -> "olga".equals(jmx.invoke(
                    new ObjectName(FleetMXBean.NAME), "stoppedEverywhereBy", new Object[] {"LP.ORDERS"},
                    new String[] {String.class.getName()})));
        }
    }

    private static String text(String resource) throws IOException {
        try (InputStream in = SharedTablesTest.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
