// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static io.github.backstop.fleet.queues.Action.REDRIVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.actions.StoredItems;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.Logins;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.port.management.RedriveJobsMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the database as c18caf97 wrote it: the failures of five messages, a delete that can be undone, a redrive with a
 * refusal, a move that was interrupted, and a login. On PostgreSQL the server "one" has a port that was stopped
 * everywhere. The server "two" has asked for its queues, and waits for a call. Never change these files.
 */
@Tag("slow")
class ReleasedTablesTest {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released/c18caf97");
    private static final Instant LOGGED_IN = Instant.parse("2026-01-01T00:00:00Z");
    private static final String PORT = "LP.ORDERS";

    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    @TempDir
    private Path directory;

    @Test
    void opensOnH2() throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(FILES.resolve("h2.mv.db.gz")))) {
            Files.copy(in, directory.resolve("journal.mv.db"));
        }
        try (Journal journal = Journal.inDirectory(directory, jmx)) {
            await().until(journal::flush);

            assertHasTheJobsAndTheirHistory(journal);
            assertHasTheLogin(journal, "h2.cookie");
        }
    }

    /** Needs PostgreSQL's programs. */
    @Nested
    @Tag("external")
    class OnPostgres {
        @RegisterExtension
        static final SharedPostgres POSTGRES = new SharedPostgres();

        @Test
        void opensBesideServersOfThatRelease() throws IOException {
            POSTGRES.sql(Files.readString(FILES.resolve("postgres.sql")));
            // the two servers count as present for as long as the test takes
            POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour'; "
                    + "update backstop_port_queues set asked_at = now(), read_at = now() + interval '1 hour'");
            try (Journal journal = POSTGRES.journal("later", jmx, directory)) {
                assertHasTheJobsAndTheirHistory(journal);
                assertHasTheLogin(journal, "postgres.cookie");
                assertHasTheFleet(journal);
                assertHasTheCall(journal);
            }
        }
    }

    private void assertHasTheJobsAndTheirHistory(Journal journal) {
        // the lease, and for how long a finished job keeps its items, go by the database's clock
        journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_job set renewed_at = " + Sql.ago(Duration.ofMinutes(10))));
        try (FailureServices services = new FailureServices(jmx, journal, directory, () -> LOGGED_IN)) {
            List<JobStatus> jobs = services.jobs().recent().jobs();
            assertThat(jobs).extracting(JobStatus::action, JobStatus::state, JobStatus::total, JobStatus::done,
                    JobStatus::refused, job -> job.undoUntil().isPresent()).containsExactly(
                            tuple(MOVE, JobState.INTERRUPTED, 3, 1, 0, false),
                            tuple(REDRIVE, JobState.DONE, 2, 1, 1, false),
                            tuple(DELETE, JobState.DONE, 1, 1, 0, true));
            assertThat(StoredItems.of(journal, jobs.get(1).id())).containsExactly("DLQ to OTHER", "DLQ to MISSING");
            assertThat(StoredItems.of(journal, jobs.get(2).id())).containsExactly("BOQ to SHARED");
            RedriveJobsMXBean redrives = JMX.newMXBeanProxy(jmx, jmx.queryNames(null, null).stream()
                    .filter(name -> name.toString().startsWith(RedriveJobsMXBean.NAME)).findAny().orElseThrow(),
                    RedriveJobsMXBean.class);
            assertThat(redrives.last(PORT).seen()).isEqualTo(3);
            assertThat(redrives.last(PORT).toString()).contains("MQRC_UNKNOWN_OBJECT_NAME");
            assertThat(journal.history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT).kinds(JournalEntry.Kind.FAILURE)))
                    .hasSize(5).allSatisfy(entry -> assertThat(entry.toString()).contains("no price"));
        }
    }

    private static void assertHasTheLogin(Journal journal, String cookie) throws IOException {
        try (Logins logins = new Logins(new Properties(), journal, () -> LOGGED_IN)) {
            Http http = Http.get("/api", "/ports").cookie("BACKSTOP", Files.readString(FILES.resolve(cookie)));

            assertThat(logins.attach(http.request(), http.response()).caller()).contains(new Caller("operator", true));
        }
    }

    private void assertHasTheFleet(Journal journal) {
        try (Fleet fleet = new Fleet(jmx, journal.database())) {
            assertThat(fleet.servers(PORT)).singleElement().extracting(port -> port.server().name(),
                    port -> port.condition().stoppedBy()).containsExactly("one", "OPERATOR");
            QueueReport report = await().until(() ->
                    fleet.queuesElsewhere(Set.copyOf(fleet.portsElsewhere())), found -> !found.isEmpty()).get(PORT);
            assertThat(report.figures().waiting().value()).isEqualTo(2);
            assertThat(report.figures().cause()).isEqualTo("java.lang.ArithmeticException");
            assertThat(report.queues()).containsExactly(new QueueReport.Total("QM1", "BOQ", false, 3),
                    new QueueReport.Total("QM1", "DLQ", true, 2));
        }
    }

    /** Only the memory of "one" had the key to the request, but a later server must be able to write to both. */
    private static void assertHasTheCall(Journal journal) {
        CallRows.Callee one = journal.database().transaction(connection -> CallRows.callee(connection, PORT, "", ""))
                .orElseThrow();
        List<CallRows.Call> calls = journal.database().transaction(connection -> CallRows.open(connection, one.id()));

        assertThat(calls).hasSize(1);
        assertThat(List.of(one.publicKey(), calls.get(0).replyKey())).allSatisfy(key ->
                assertThat(Envelopes.seal(MBeanCall.refusal(Sentence.of("too late")), key)).isNotEmpty());
    }
}
