// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static io.github.backstop.fleet.queues.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.console.api.model.RedriveStatus;
import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.deadletters.RedriveWish;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.RedriveJobsMXBean;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.testing.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two consoles on one PostgreSQL database and one queue manager. */
class SharedJobsTest extends FleetIncident {
    private static final MessageQuery SEARCH = MessageQuery.ALL.withContent("", "wanted", "");

    private final AtomicInteger transfers = new AtomicInteger();
    private final CompletableFuture<Void> thawed = new CompletableFuture<>();
    private volatile int freezeAfter = Integer.MAX_VALUE;
    private final Semaphore searchBatches = new Semaphore(Integer.MAX_VALUE);
    private TestServer two;
    private FailureServices second;

    @BeforeEach
    void startSecondServer() {
        two = server("two", WatchedCalls.of(this::paceSearch, this::freeze));
        second = two.failures;
    }

    @AfterEach
    void stopSecondServer() {
        thawed.complete(null);
        searchBatches.drainPermits();
        searchBatches.release(Integer.MAX_VALUE / 2);
        POSTGRES.cut("two", false);
        two.close();
    }

    private void paceSearch(String operation) throws InterruptedException {
        if (operation.equals("scan") && Thread.currentThread().getName().endsWith("-job")) {
            Waits.hold(searchBatches::tryAcquire);
        }
    }

    /** Loses the database and stands still just after a batch, which is all that others see of a killed server. */
    private void freeze(String operation) {
        if (operation.equals("transferAll") && transfers.incrementAndGet() == freezeAfter) {
            POSTGRES.cut("two", true);
            Waits.join(thawed);
        }
    }

    @Test
    void aKilledServersResendFinishesOnTheOtherWithEachMessageOnceAndEveryIdAudited() throws Exception {
        fixed = true;
        startedPort("ORDERS", 5);
        sender.put("BOQ", 130, i -> Sender.jms("ORDERS", "", "order " + i));
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        freezeAfter = 2;

        JobStatus job = second.jobs().start(resendTo("LP.ORDERS", EVERYTHING), OPERATOR);
        await().until(() -> transfers.get() == freezeAfter);

        assertThat(audit(job)).containsAll(ids.subList(0, 50));
        assertThat(takenOver(job)).extracting(JobStatus::state, end -> end.done() + end.inDoubt(),
                JobStatus::gone, JobStatus::complete).containsExactly(JobState.DONE, 130, 0, false);
        await().until(() -> jobs.status(job.id()).waiting() == 0 && processed.size() == 130);
        assertThat(processed).doesNotHaveDuplicates();
        assertThat(audit(job)).as("outcomes, and no announcements").containsExactlyInAnyOrderElementsOf(ids);
    }

    /** A kill rolls a delivery back and records no failure. With BOTHRESH(1) that returns the message. */
    @Test
    void aMessageThatReturnedBeforeTheTakeOverIsNotCountedAsProcessed() throws Exception {
        fixed = true;
        ListenerPortMXBean port = startedPort("ORDERS", 5);
        port.stop();
        Ports.awaitState("LP.ORDERS", "STOPPED");
        sender.put("BOQ", 4, i -> Sender.jms("ORDERS", "", "order " + i));
        freezeAfter = 3;
        JobStatus job = second.jobs().start(new JobRequest(RESEND, EVERYTHING, "ORDERS", 0, 1, false, false),
                OPERATOR);
        await().until(() -> transfers.get() == freezeAfter);
        MQQueue input = sender.connection().accessQueue("ORDERS", CMQC.MQOO_INPUT_SHARED);
        MQGetMessageOptions inSyncpoint = new MQGetMessageOptions();
        inSyncpoint.options = CMQC.MQGMO_SYNCPOINT;
        input.get(new MQMessage(), inSyncpoint);
        sender.connection().backout();
        input.close();
        port.start();
        await().until(() -> processed.size() == 2 && bodies("BOQ").contains("order 0"));

        takenOver(job);

        await().untilAsserted(() -> {
            advance(Duration.ofSeconds(1));
            assertThat(jobs.status(job.id()))
                    .extracting(JobStatus::processed, JobStatus::failedAgain, JobStatus::inDoubt)
                    .containsExactly(2, 1, 1);
        });
    }

    @Test
    void aServerThatWakesAfterATakeOverChangesNothing() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 70, i -> Sender.text("order " + i));
        List<String> before = bodies("BOQ");
        freezeAfter = 1;
        JobStatus job = second.jobs().start(request(MOVE, EVERYTHING, "OTHER"), OPERATOR);
        await().until(() -> transfers.get() == freezeAfter);
        JobStatus finished = takenOver(job);

        POSTGRES.cut("two", false);
        thawed.complete(null);
        await().until(() -> network.connections() == 0);

        assertThat(jobs.status(job.id())).isEqualTo(finished);
        assertThat(bodies("OTHER")).isEqualTo(before);
    }

    @Test
    void aKilledServersDeleteIsCompleteOnTheOtherBecauseTheTrashHasItsMarks() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 70, i -> Sender.text("order " + i));
        freezeAfter = 1;
        JobStatus job = second.jobs().start(request(DELETE, EVERYTHING, ""), OPERATOR);
        await().until(() -> transfers.get() == freezeAfter);

        assertThat(takenOver(job).complete()).isTrue();
        assertThat(end(jobs.undo(job.id(), OPERATOR))).extracting(JobStatus::done, JobStatus::complete)
                .containsExactly(70, true);
        advance(Duration.ofHours(73));
        await().until(() -> jobs.status(job.id()).keptUntil().isEmpty());
    }

    @Test
    void anyServerShowsCancelsAndResumesAJob() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 2, i -> Sender.text("order " + i));
        JobStatus job = second.jobs().start(new JobRequest(DELETE, EVERYTHING, "", 0, 0.001, false, true), OPERATOR);
        await().until(() -> jobs.status(job.id()).done() == 1);
        assertThat(jobs.recent().jobs()).extracting(JobStatus::server).containsExactly("two");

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
                request(DELETE, new Selection.Matching(MessageQuery.ALL, Optional.of(plan.messages().asOf()),
                        plan.messages().code()), ""), OPERATOR));

        assertThat(bodies("BOQ")).containsExactly("late");
    }

    @Test
    void aJobTouchesNothingUnauditedDuringAnOutageAndALostAnswerDoublesNoEntry() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 60, i -> Sender.text("order " + i));
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        freezeAfter = 1;
        thawed.complete(null);
        POSTGRES.cut("one", true);
        JobStatus job = second.jobs().start(request(DELETE, EVERYTHING, ""), OPERATOR);

        await().during(Duration.ofMillis(500)).until(() -> depth("BOQ") == 10);
        assertThat(second.jobs().recent().jobs()).extracting(JobStatus::state).containsExactly(JobState.RUNNING);
        POSTGRES.loseAnswer("two");
        POSTGRES.cut("two", false);

        await().until(() -> second.jobs().status(job.id()).state() == JobState.DONE);
        POSTGRES.cut("one", false);
        await().until(journal::flush);
        assertThat(audit(job)).containsExactlyInAnyOrderElementsOf(ids);
    }

    @Test
    void aKilledServersRedriveIsShownAndFinishedOnTheOther() throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", 70, i -> Sender.dead(i % 7 == 0 ? 2085 : 2053, "OTHER", "QM1", 0, Sender.text("order " + i)));
        List<String> ids = list(MessageQuery.ALL).stream().filter(row -> row.cause().reasonCode() == 2053)
                .map(FailedMessage::messageId).toList();
        freezeAfter = 1;

        assertThat(two.send("POST /ports/LP.ORDERS/redrive?filter=REASON(2053)")).startsWith("200");
        await().until(() -> transfers.get() == freezeAfter);

        JobStatus job = jobs.recent().jobs().get(0);
        assertThat(audit(job)).containsAll(ids.subList(0, 50));
        assertThat(redrive().state()).isIn("RUNNING", "DONE");
        takenOver(job);
        await().until(this::redrive, new RedriveStatus("", 60, 10, 0, 70, "DONE")::equals); // 50 are in doubt
        assertThat(bodies("OTHER")).hasSize(60).doesNotHaveDuplicates().startsWith("order 1");
        assertThat(depth("DLQ")).isEqualTo(10);
        assertThat(audit(job)).as("outcomes, and no announcements").containsExactlyInAnyOrderElementsOf(ids);
    }

    @Test
    void aPortHasOneRedriveOnAllServersAndAnyCancelsAndResumesIt() throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", Sender.dead(2053, "", "", 0, Sender.text("lost")),
                Sender.dead(2053, "OTHER", "", 0, Sender.text("first")),
                Sender.dead(2053, "OTHER", "", 0, Sender.text("second")));
        Redrives onOne = new Redrives(new DeadLetters(MBEANS), jobs);
        two.send("POST /ports/LP.ORDERS/redrive?perSecond=0.001");
        await().until(() -> redrive().redriven() == 1);

        assertThatThrownBy(() -> onOne.start("LP.ORDERS", new RedriveWish("", "", 0, 0, false), OPERATOR))
                .hasMessageContaining("a redrive is under way");
        onOne.letters().cancel("LP.ORDERS", OPERATOR.name());

        await().untilAsserted(() -> assertThat(two.send("GET /ports/LP.ORDERS/redrive"))
                .contains("\"state\":\"CANCELLED\"", "\"refused\":1", "the message names no queue"));
        assertThat(end(jobs.resume(jobs.recent().jobs().get(0).id(), OPERATOR)).state()).isEqualTo(JobState.DONE);
        assertThat(bodies("OTHER")).containsExactly("first", "second");
        assertThat(redrive().lastRefusal()).as("after the resume").endsWith("the message names no queue");
    }

    /** Both servers find the port free, and then meet at the database's lock. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ofTwoRedrivesThatStartOrResumeInTheSameInstantOneRuns(boolean resume) throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", 5, i -> Sender.dead(2053, "OTHER", "", 0, Sender.text("order " + i)));
        RedriveWish slowly = new RedriveWish("", "", 0, 0.001, false);
        String earlier = end(jobs.cancel(jobs.redrive("LP.ORDERS", slowly, OPERATOR).id(), OPERATOR)).id();
        await().until(() -> redrive().state().equals("CANCELLED"));
        CompletableFuture<Void> locked = new CompletableFuture<>();
        inBackground(() -> journal.database().exclusively(connection -> {
            locked.complete(null);
            return Waits.join(thawed);
        }));
        Waits.join(locked);

        CompletableFuture<JobStatus> onTwo = inBackground(() -> resume ? second.jobs().resume(earlier, OPERATOR)
                : second.jobs().redrive("LP.ORDERS", slowly, OPERATOR));
        CompletableFuture<JobStatus> onOne = inBackground(() -> jobs.redrive("LP.ORDERS", slowly, OPERATOR));
        await().until(() -> journal.database().transaction(connection ->
                Sql.query(connection, "select 1 from pg_locks where not granted", row -> true)).size() >= 2);
        thawed.complete(null);

        await().until(() -> onOne.isDone() && onTwo.isDone());
        assertThat(List.of(onOne, onTwo)).filteredOn(CompletableFuture::isCompletedExceptionally).singleElement()
                .satisfies(loser -> assertThatThrownBy(loser::join).hasMessageContaining("a redrive is under way"));
        assertThat(jobs.recent().jobs()).filteredOn(job -> job.state() == JobState.RUNNING).hasSize(1);
    }

    @Test
    void aFrozenServersRedriveDoesNotGoOnBesideALaterOne() throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", 5, i -> Sender.dead(2053, "OTHER", "", 0, Sender.text("order " + i)));
        RedriveWish slowly = new RedriveWish("", "", 0, 0.001, false);
        POSTGRES.cut("one", true); // or it would take the job over
        freezeAfter = 1;
        String frozen = second.jobs().redrive("LP.ORDERS", slowly, OPERATOR).id();
        await().until(() -> !two.fleet.view().problem().isEmpty() && transfers.get() == 1);
        POSTGRES.sql("update backstop_job set renewed_at = renewed_at - interval '1 hour'");

        try (TestServer three = server("three", MBEANS)) {
            three.failures.jobs().redrive("LP.ORDERS", slowly, OPERATOR);
            POSTGRES.cut("two", false);
            thawed.complete(null);

            await().until(() -> MBEANS.queryNames(new ObjectName(RedriveJobsMXBean.NAME + '*'), null).stream()
                    .filter(name -> JMX.newMXBeanProxy(MBEANS, name, RedriveJobsMXBean.class).runsHere("LP.ORDERS"))
                    .count() == 1);
            assertThat(three.failures.jobs().status(frozen).state()).isEqualTo(JobState.INTERRUPTED);
        } finally {
            POSTGRES.cut("one", false);
        }
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
    }

    private RedriveStatus redrive() {
        return RedriveStatus.of(new DeadLetters(MBEANS).progress("LP.ORDERS"));
    }

    @Test
    void anyServerShowsAndCancelsASearchThatOneRuns() throws Exception {
        SearchProgress running = searchThatStandsStillOnTwo();

        await().until(() -> messages.page(SEARCH, "", 1, OPERATOR).search().equals(Optional.of(running)));

        assertThat(running.scanned()).isBetween(1L, 449L);
        await().untilAsserted(() -> assertThat(messages.page(SEARCH, "", 1000, OPERATOR).messages()).isNotEmpty()
                .isEqualTo(second.messages().page(SEARCH, "", 1000, OPERATOR).messages()));
        try (TestServer three = server("three", MBEANS)) {
            assertThatThrownBy(() -> three.failures.messages().cancelSearch(running.id(), VIEWER))
                    .isInstanceOf(SecurityException.class);
            three.failures.messages().cancelSearch(running.id(), OPERATOR);
        }
        for (FailedMessages server : List.of(messages, second.messages())) {
            await().until(() -> server.page(SEARCH, "", 1, OPERATOR).search().orElseThrow(),
                    search -> search.state() == JobState.CANCELLED && search.id().equals(running.id()));
        }
    }

    @Test
    void aKilledServersSearchFinishesOnTheOtherAndIsAuditedOnce() throws Exception {
        SearchProgress running = searchThatStandsStillOnTwo();
        await().until(two.journal::flush);

        POSTGRES.cut("two", true);

        MessagePage page = await().until(() -> {
            POSTGRES.sql("update backstop_search set renewed_at = renewed_at - interval '1 minute' "
                    + "where state = 'RUNNING'");
            return messages.page(SEARCH, "", 1, OPERATOR);
        }, found -> found.search().orElseThrow().state() == JobState.DONE);
        assertThat(page.search().orElseThrow().id()).isEqualTo(running.id());
        assertThat(page.total()).isEqualTo(150);
        assertThat(auditedIds("searched message bodies")).hasSize(1);
    }

    private SearchProgress searchThatStandsStillOnTwo() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 450, i -> Sender.text(i % 3 == 0 ? "wanted" : "other"));
        searchBatches.drainPermits();
        searchBatches.release();
        second.messages().page(SEARCH, "", 1, OPERATOR);
        await().until(searchBatches::hasQueuedThreads);
        return second.messages().page(SEARCH, "", 1, OPERATOR).search().orElseThrow();
    }

    /** Server one must see the lease renewed before it sees it expired, and looks once a second. */
    private JobStatus takenOver(JobStatus job) {
        AtomicInteger turn = new AtomicInteger();
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1100)).until(() -> {
            POSTGRES.sql("update backstop_job set renewed_at = current_timestamp - interval '"
                    + turn.getAndIncrement() % 2 + " hour' where server = 'two'");
            return jobs.status(job.id()).server().equals("one");
        });
        return end(job);
    }

    private List<String> audit(JobStatus job) {
        return journal.history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT).job(job.id())).stream()
                .map(JournalEntry::messageId).filter(id -> !id.isEmpty()).toList();
    }
}
