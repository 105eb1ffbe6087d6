// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.console.failures.JobRequest.Action.DELETE;
import static io.github.backstop.console.failures.JobRequest.Action.MOVE;
import static io.github.backstop.console.failures.JobRequest.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.journal.HistoryQuery;
import io.github.backstop.console.journal.Journal;
import io.github.backstop.console.journal.JournalEntry;
import io.github.backstop.console.journal.SharedPostgres;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two consoles on one PostgreSQL database and one queue manager. Needs PostgreSQL's programs. */
@Tag("external")
class SharedJobsTest extends Incident {
    private static SharedPostgres postgres;

    private final AtomicInteger transfers = new AtomicInteger();
    private final CompletableFuture<Void> thawed = new CompletableFuture<>();
    private volatile int freezeAfter = Integer.MAX_VALUE;
    private Journal secondJournal;
    private FailureServices second;

    @BeforeAll
    static void startDatabase(@TempDir Path home) throws Exception {
        postgres = new SharedPostgres(home);
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        postgres.stop();
    }

    @Override
    Journal openJournal(Path journalDirectory) {
        postgres.empty();
        return postgres.journal("one", MBEANS, journalDirectory);
    }

    @BeforeEach
    void startSecondServer() {
        secondJournal = postgres.journal("two", MBeanServerFactory.newMBeanServer(), directory);
        second = new FailureServices(freezingPorts(), secondJournal, directory, Instant::now);
    }

    @AfterEach
    void stopSecondServer() {
        thawed.complete(null);
        postgres.cut("two", false);
        second.close();
        secondJournal.close();
    }

    /** Loses the database and stands still just after a transfer, which is all that others see of a killed server. */
    private MBeanServer freezingPorts() {
        return (MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MBeanServer.class},
                (self, method, arguments) -> {
                    try {
                        Object result = method.invoke(MBEANS, arguments);
                        if (method.getName().equals("invoke") && arguments[1].equals("transfer")
                                && transfers.incrementAndGet() == freezeAfter) {
                            postgres.cut("two", true);
                            thawed.join();
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void aKilledServersResendFinishesOnTheOtherWithEachMessageOnceAndEveryIdAudited() throws Exception {
        fixed = true;
        startedPort("ORDERS", 5);
        sender.put("BOQ", 130, i -> Sender.text("order " + i));
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        freezeAfter = 33;

        JobStatus job = second.jobs().start(request(RESEND, EVERYTHING, ""), OPERATOR);
        eventually().until(() -> transfers.get() == freezeAfter);

        assertThat(audit(job)).containsAll(ids.subList(0, freezeAfter));
        assertThat(takenOver(job)).extracting(JobStatus::state, JobStatus::done, JobStatus::gone)
                .containsExactly(JobState.DONE, 130, 0);
        eventually().until(() -> jobs.status(job.id()).processed() == 130);
        assertThat(processed).hasSize(130).doesNotHaveDuplicates();
        assertThat(audit(job)).containsAll(ids);
    }

    @Test
    void aServerThatWakesAfterATakeOverChangesNothing() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 70, i -> Sender.text("order " + i));
        List<String> before = bodies("BOQ");
        freezeAfter = 20;
        JobStatus job = second.jobs().start(request(MOVE, EVERYTHING, "OTHER"), OPERATOR);
        eventually().until(() -> transfers.get() == freezeAfter);
        JobStatus finished = takenOver(job);

        postgres.cut("two", false);
        thawed.complete(null);
        eventually().until(() -> network.connections() == 0);

        assertThat(jobs.status(job.id())).isEqualTo(finished);
        assertThat(bodies("OTHER")).isEqualTo(before);
    }

    @Test
    void anyServerShowsCancelsAndResumesAJob() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 2, i -> Sender.text("order " + i));
        JobStatus job = second.jobs().start(new JobRequest(DELETE, EVERYTHING, "", 0, 0.001, false, true), OPERATOR);
        eventually().until(() -> jobs.status(job.id()).done() == 1);
        assertThat(jobs.list()).extracting(JobStatus::server).containsExactly("two");

        jobs.cancel(job.id(), OPERATOR);

        assertThat(end(job)).extracting(JobStatus::state, JobStatus::resumable)
                .containsExactly(JobState.CANCELLED, true);
        assertThat(audit(job)).as("the message that was spared is not in the audit").hasSize(1);
        assertThat(end(jobs.resume(job.id(), OPERATOR))).extracting(JobStatus::done, JobStatus::server)
                .containsExactly(2, "one");
        assertThat(depth("BOQ")).isZero();
    }

    @Test
    void aDeleteThatOneServerPlannedTakesTheSameMessagesOnAnother() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 5, i -> Sender.text("confirmed"));
        JobPlan plan = jobs.plan(request(DELETE, EVERYTHING, ""), OPERATOR);
        sender.put("BOQ", Sender.text("late"));

        end(second.jobs().start(
                request(DELETE, new Selection.Matching(MessageQuery.ALL, Optional.of(plan.asOf())), ""), OPERATOR));

        assertThat(bodies("BOQ")).containsExactly("late");
    }

    @Test
    void aJobTouchesNothingUnauditedDuringAnOutageAndALostAnswerDoublesNoEntry() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 60, i -> Sender.text("order " + i));
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        freezeAfter = 1;
        thawed.complete(null);
        postgres.cut("one", true);
        JobStatus job = second.jobs().start(request(DELETE, EVERYTHING, ""), OPERATOR);

        eventually().during(Duration.ofMillis(500)).until(() -> depth("BOQ") == 10);
        assertThat(second.jobs().list()).extracting(JobStatus::state).containsExactly(JobState.RUNNING);
        postgres.loseAnswer("two");
        postgres.cut("two", false);

        eventually().until(() -> second.jobs().status(job.id()).state() == JobState.DONE);
        postgres.cut("one", false);
        eventually().until(journal::flush);
        assertThat(audit(job)).containsExactlyInAnyOrderElementsOf(ids);
    }

    private JobStatus takenOver(JobStatus job) {
        eventually().until(() -> {
            postgres.sql("update backstop_job set renewed_at = renewed_at - interval '1 hour' where server = 'two'");
            return jobs.status(job.id()).server().equals("one");
        });
        return end(job);
    }

    private List<String> audit(JobStatus job) {
        return journal.history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT).job(job.id())).stream()
                .map(JournalEntry::messageId).filter(id -> !id.isEmpty()).toList();
    }
}
