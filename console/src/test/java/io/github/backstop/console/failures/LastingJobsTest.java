// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Sql;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One server with the embedded database. */
@Tag("slow")
class LastingJobsTest extends Incident {
    private static final String TRASH_QUEUE = "backstop.messages.trashQueue";
    private static final String TRASH_HOURS = "backstop.messages.trashHours";

    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    @AfterEach
    void forgetTrash() {
        System.clearProperty(TRASH_QUEUE);
        System.clearProperty(TRASH_HOURS);
    }

    @Test
    void afterARestartAJobIsInterruptedWithItsCountsAndCanBeResumed() throws Exception {
        sender.put("BOQ", 2, i -> Sender.text("order " + i));
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        JobStatus job = jobs.start(new JobRequest(MOVE, EVERYTHING, "OTHER", 0, 0.001, false, false), OPERATOR);
        await().until(() -> jobs.status(job.id()).done() == 1);
        assertThat(auditedIds("about to be moved from BOQ to OTHER")).containsExactly(ids.get(1));
        assertThatThrownBy(() -> jobs.resume(job.id(), OPERATOR)).hasMessageContaining("cannot be resumed");

        restartConsole(directory, directory);

        assertThat(end(job)).extracting(JobStatus::state, JobStatus::done, JobStatus::resumable)
                .containsExactly(JobState.INTERRUPTED, 1, true);
        assertThatThrownBy(() -> jobs.resume(job.id(), VIEWER)).isInstanceOf(SecurityException.class);
        assertThat(end(jobs.resume(job.id(), OPERATOR)).state()).isEqualTo(JobState.DONE);
        assertThat(bodies("OTHER")).containsExactly("order 0", "order 1");
        assertThat(auditedIds("moved from BOQ to OTHER")).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(auditedIds("about to be moved from BOQ to OTHER")).isEmpty();
    }

    @Test
    void anUndoRestoresExactlyTheMessagesOfItsDelete() throws Exception {
        System.setProperty(TRASH_QUEUE, "OTHER");
        sender.put("OTHER", Sender.withSharedId(Sender.text("somebody else's")));
        sender.put("BOQ", 3, i -> Sender.withSharedId(Sender.text("order " + i)));
        sender.put("DLQ", Sender.dead(2053, "ORDERS", "", 0, Sender.text("letter")));
        JobStatus delete = run(request(DELETE, EVERYTHING, ""));
        assertThat(list(MessageQuery.ALL)).isEmpty();
        restartConsole(directory, directory);

        assertThat(end(jobs.undo(delete.id(), OPERATOR)).done()).isEqualTo(4);

        assertThat(bodies("BOQ")).containsExactly("order 0", "order 1", "order 2");
        assertThat(list(MessageQuery.ALL)).extracting(row -> row.cause().reasonCode()).contains(2053);
        assertThat(bodies("OTHER")).containsExactly("somebody else's");
        assertThatThrownBy(() -> jobs.undo(delete.id(), OPERATOR)).hasMessageContaining("was already undone");
    }

    @Test
    void anUndoRestoresEqualCopiesOfTwoPorts() throws Exception {
        System.setProperty(TRASH_QUEUE, "OTHER");
        stoppedPort("REFUNDS");
        sender.putCopy("BOQ", Sender.text("copy"));
        sender.putCopy("SHARED", Sender.text("copy"));
        JobStatus delete = run(request(DELETE, EVERYTHING, ""));

        assertThat(end(jobs.undo(delete.id(), OPERATOR)).done()).isEqualTo(2);

        assertThat(List.of(depth("BOQ"), depth("SHARED"), depth("OTHER"))).containsExactly(1, 1, 0);
    }

    /** As up to 0.12.0: a kill lost the last checkpoint, or the fingerprint covered another message's bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"update backstop_job set announced_until = 2",
        "update backstop_job_item set outcome = 'GONE' where item = 2",
        "update backstop_job_item set fingerprint = 'wrong' where item = 2"})
    void anUndoNamesWhatItLeavesOnTheTrashQueue(String damage) throws Exception {
        sender.put("BOQ", 3, i -> Sender.text("order " + i + " ".repeat(6000)));
        String last = list(MessageQuery.ALL).get(2).messageId();
        JobStatus delete = deleteAsReleased(EVERYTHING, "OTHER", 72);
        journal.database().transaction(connection -> Sql.update(connection, damage));

        JobStatus started = jobs.undo(delete.id(), OPERATOR);
        JobStatus undo = end(started);

        assertThat(started.note()).isEqualTo("This undo leaves 1 message on the trash queue.");
        assertThat(undo).extracting(JobStatus::total, JobStatus::done, JobStatus::refused).containsExactly(3, 2, 1);
        assertThat(undo.note()).contains(last, "queue-work move");
        assertThat(bodies("OTHER")).singleElement().asString().startsWith("order 2");
    }

    /** Past 19 traits, a fingerprint changes when a later release can decode the body. */
    @Test
    void anUndoNamesAMessageThatAgreesInItsIdAndBody() throws Exception {
        sender.put("BOQ", Sender.text("order"));
        JobStatus delete = deleteAsReleased(EVERYTHING, "OTHER", 72);
        journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_job_item set fingerprint = fingerprint || '.0123456789abcdef'"));

        assertThat(end(jobs.undo(delete.id(), OPERATOR)).refused()).isOne();
    }

    @Test
    void anUndoLeavesWhatAnotherJobDeletedInItsPlace() throws Exception {
        System.setProperty(TRASH_QUEUE, "OTHER");
        sender.put("BOQ", 3, i -> Sender.text("order " + i));
        JobStatus cancelled = jobs.start(new JobRequest(DELETE, EVERYTHING, "", 0, 0.001, false, true), OPERATOR);
        await().until(() -> jobs.status(cancelled.id()).done() == 1);
        end(jobs.cancel(cancelled.id(), OPERATOR));
        run(request(DELETE, ids(list(MessageQuery.ALL).subList(1, 2)), ""));

        assertThat(end(jobs.undo(cancelled.id(), OPERATOR))).extracting(JobStatus::total, JobStatus::done)
                .containsExactly(1, 1);
        assertThat(bodies("OTHER")).containsExactly("order 2");
    }

    @Test
    void anUndoDoesNotGuessBetweenLongMessagesWithOneIdAndPutTime() throws Exception {
        sender.putCopy("BOQ", Sender.text("x".repeat(6000) + "Adams"));
        sender.putCopy("BOQ", Sender.text("x".repeat(6000) + "Baker"));
        deleteAsReleased(ids(list(MessageQuery.ALL).subList(0, 1)), "OTHER", 72);
        JobStatus second = deleteAsReleased(EVERYTHING, "OTHER", 72);

        JobStatus undo = end(jobs.undo(second.id(), OPERATOR));

        assertThat(undo).extracting(JobStatus::done, JobStatus::refused).containsExactly(0, 1);
        assertThat(undo.note()).contains("another message over 4 KB");
        assertThat(depth("OTHER")).isEqualTo(2);
    }

    @Test
    void theTrashIsEmptiedWhenTheTimeIsUpExceptForWhatWasDeletedAgain() throws Exception {
        System.setProperty(TRASH_QUEUE, "OTHER");
        System.setProperty(TRASH_HOURS, "2");
        sender.put("BOQ", Sender.text("deleted twice"));
        end(jobs.undo(run(request(DELETE, EVERYTHING, "")).id(), OPERATOR));
        sender.put("DLQ", Sender.dead(2053, "ORDERS", "", 0, Sender.text("deleted once")));
        JobStatus early = run(request(DELETE,
                ids(list(MessageQuery.ALL).stream().filter(FailedMessage::deadLetter).toList()), ""));
        System.setProperty(TRASH_HOURS, "100");
        run(request(DELETE, EVERYTHING, ""));

        advance(Duration.ofHours(3));

        await().until(() -> jobs.status(early.id()).keptUntil().isEmpty() && depth("OTHER") == 1);
        assertThat(bodies("OTHER")).containsExactly("deleted twice");
        assertThatThrownBy(() -> jobs.undo(early.id(), OPERATOR)).hasMessageContaining("cannot be undone");
    }

    @Test
    void whatAnEarlierReleaseDeletedIsRestoredOrPurgedBesideTodaysDeletes() throws Exception {
        sender.put("BOQ", 3, i -> Sender.withSharedId(Sender.text("order " + i)));
        JobStatus restored = deleteAsReleased(ids(list(MessageQuery.ALL).subList(0, 1)), "ORDERS.TRASH", 2);
        JobStatus purged = deleteAsReleased(ids(list(MessageQuery.ALL).subList(0, 1)), "ORDERS.TRASH", 2);
        run(request(DELETE, EVERYTHING, ""));

        assertThat(end(jobs.undo(restored.id(), OPERATOR)).done()).isOne();
        advance(Duration.ofHours(3));

        await().until(() -> jobs.status(purged.id()).keptUntil().isEmpty());
        awaitDepth("ORDERS.TRASH", 1);
        assertThat(bodies("BOQ")).containsExactly("order 0");
        assertThat(bodies("ORDERS.TRASH")).containsExactly("order 2");
    }

    /** 0.13.0 did not record that it had undone a delete. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEarlierReleasesDeleteDoesNotClaimWhatWasDeletedAgain(boolean againAsReleased) throws Exception {
        sender.put("BOQ", Sender.text("order"));
        JobStatus first = deleteAsReleased(EVERYTHING, "ORDERS.TRASH", 72);
        end(jobs.undo(first.id(), OPERATOR));
        journal.database().transaction(connection -> Sql.update(connection, "update backstop_job set undone_by = ''"));
        JobStatus second = againAsReleased ? deleteAsReleased(EVERYTHING, "ORDERS.TRASH", 72)
                : run(request(DELETE, EVERYTHING, ""));

        assertThatThrownBy(() -> jobs.undo(first.id(), OPERATOR)).hasMessageContaining("No message of job");
        assertThat(end(jobs.undo(second.id(), OPERATOR)).done()).isOne();
    }

    @Test
    void badTrashSettingsDeleteNothing() throws Exception {
        sender.put("BOQ", Sender.text("order"));
        System.setProperty(TRASH_HOURS, "0");
        assertThatThrownBy(() -> run(request(DELETE, EVERYTHING, ""))).hasMessageContaining(TRASH_HOURS);
        System.clearProperty(TRASH_HOURS);
        System.setProperty(TRASH_QUEUE, "no name");
        assertThatThrownBy(() -> run(request(DELETE, EVERYTHING, ""))).hasMessageContaining(TRASH_QUEUE);
        System.setProperty(TRASH_QUEUE, "ORDERS");
        assertThatThrownBy(() -> run(request(DELETE, EVERYTHING, ""))).hasMessageContaining("or input queue");
        System.setProperty(TRASH_QUEUE, "BOQ");
        assertThatThrownBy(() -> run(request(DELETE, EVERYTHING, ""))).hasMessageContaining("must not be a backout");
        System.setProperty(TRASH_QUEUE, "TYPO");

        assertThatThrownBy(() -> run(request(DELETE, EVERYTHING, ""))).hasMessageContaining("2085");
        assertThat(depth("BOQ")).isOne();
    }
}
