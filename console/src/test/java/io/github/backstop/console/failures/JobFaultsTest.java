// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static io.github.backstop.fleet.queues.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.fleet.journal.Sql;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the simulation of jobs assumes of the adapter and the journal, with the real ones. */
@Tag("slow")
class JobFaultsTest extends Incident {
    private static final String TRASH = "ORDERS.TRASH";
    private static final Duration PAST_THE_PURGE = Duration.ofHours(73);

    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    @Test
    void aMessageThatAnUndoCannotSeeIsNotPurgedAndAnotherUndoBringsItBack() throws Exception {
        JobStatus delete = delete("locked", "seen");
        lockFirst(TRASH);

        JobStatus undo = end(jobs.undo(delete.id(), OPERATOR));

        assertThat(undo).extracting(JobStatus::done, JobStatus::complete).containsExactly(1, false);
        assertThat(undo.note()).contains("does not show 1 message");
        sender.connection().backout();
        JobStatus later = run(request(DELETE, EVERYTHING, ""));
        advance(PAST_THE_PURGE);
        awaitPurgeOf(later);
        assertThat(bodies(TRASH)).containsExactly("locked");
        assertThat(jobs.status(delete.id()).undoUntil()).isPresent();
        assertThat(end(jobs.undo(delete.id(), OPERATOR)).complete()).isTrue();
        assertThat(bodies("BOQ")).containsExactly("locked");
    }

    @Test
    void onlyTheDatabasesClockMakesAPurgeDue() throws Exception {
        JobStatus due = delete("due");
        JobStatus kept = delete("kept");
        journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_job set kept_until = current_timestamp where id = ?", due.id()));

        advanceThisServer(PAST_THE_PURGE);

        awaitPurgeOf(due);
        assertThat(end(jobs.undo(kept.id(), OPERATOR)).complete()).isTrue();
        assertThat(jobs.status(delete("by a wrong clock").id()).keptUntil().orElseThrow())
                .isBefore(kept.keptUntil().orElseThrow().plus(Duration.ofHours(1)));
    }

    @Test
    void aPurgeThatHasMissedAMessageGoesOn() throws Exception {
        JobStatus delete = delete("locked", "seen");
        lockFirst(TRASH);
        advance(PAST_THE_PURGE);
        await().until(() -> jobs.recent().jobs().stream()
                .anyMatch(job -> job.operator().equals("Backstop") && job.complete()));
        sender.connection().backout();

        await().until(() -> {
            advanceThisServer(Duration.ofHours(1)); // no purge begins while its due time keeps changing
            return depth(TRASH) == 0;
        });

        awaitPurgeOf(delete);
    }

    @Test
    void aDeleteThatFillsTheTrashRaisesNoBackoutCountAndCanBeResumed() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(" + TRASH + ") MAXDEPTH(10)");
        sender.put("ORDERS", 30, i -> Sender.text("order " + i));
        List<String> before = bodies("ORDERS");

        assertThatThrownBy(() -> jobs.deleteFromQueue(new QueueRange("LP.ORDERS", "ORDERS", "", 30), false, OPERATOR))
                .hasMessageContainingAll("10 of 30", "MQRC_Q_FULL", "MAXDEPTH(n)");

        assertThat(backoutCounts("ORDERS")).hasSize(20).containsOnly(0);
        queueManager.mqsc("ALTER QLOCAL(" + TRASH + ") MAXDEPTH(30)");
        assertThat(end(jobs.resume(jobs.recent().jobs().get(0).id(), OPERATOR)).complete()).isTrue();
        assertThat(bodies(TRASH)).isEqualTo(before);
    }

    @Test
    void aMoveEndsAtTheFirstMessageThatItsTargetRefuses() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(OTHER) MAXDEPTH(2)");
        sender.put("BOQ", 6, i -> Sender.text("order " + i));
        List<String> before = bodies("BOQ");

        JobStatus job = run(request(MOVE, EVERYTHING, "OTHER"));

        assertThat(job).extracting(JobStatus::state, JobStatus::done, JobStatus::refused, JobStatus::inDoubt)
                .containsExactly(JobState.FAILED, 2, 1, 0);
        assertThat(job.note()).contains("MQRC_Q_FULL");
        queueManager.mqsc("ALTER QLOCAL(OTHER) MAXDEPTH(6)");
        assertThat(end(jobs.resume(job.id(), OPERATOR))).extracting(JobStatus::refused, JobStatus::complete)
                .containsExactly(0, true);
        assertThat(bodies("OTHER")).isEqualTo(before);
    }

    @Test
    void aMessageThatIsTooLongDoesNotHoldUpTheOthers() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(OTHER) MAXMSGL(100)");
        sender.put("BOQ", Sender.text("x".repeat(200)), Sender.text("short"));

        assertThat(run(request(MOVE, EVERYTHING, "OTHER"))).extracting(JobStatus::state, JobStatus::refused)
                .containsExactly(JobState.DONE, 1);
        assertThat(bodies("OTHER")).containsExactly("short");
    }

    @Test
    void aTargetThatRefusesGetsNothingMoreWhileTheOthersDo() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) MAXDEPTH(0)");
        sender.put("DLQ", 6, i -> Sender.dead(2053, i % 2 == 0 ? "ORDERS" : "OTHER", "", i, Sender.text("order " + i)));

        JobStatus job = run(request(RESEND, EVERYTHING, ""));

        assertThat(job).extracting(JobStatus::state, JobStatus::done, JobStatus::refused)
                .containsExactly(JobState.DONE, 3, 3);
        assertThat(backoutCounts("DLQ")).hasSize(3).endsWith(0, 0);
    }

    /** Retention spares an entry for as long as its mark is renewed. */
    @Test
    void theCauseOfAMessageInTheTrashIsKeptFromRetention() throws Exception {
        putFailed("ORDERS", "BOQ", 2, i -> "order " + i);
        List<FailedMessage> rows = list(MessageQuery.ALL);
        run(request(DELETE, ids(rows.subList(0, 1)), ""));
        run(request(MOVE, EVERYTHING, "OTHER"));
        journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_entry set queued_at = null"));

        advance(Duration.ofHours(24));

        await().untilAsserted(() -> assertThat(journal.database().<List<String>>transaction(connection -> Sql.query(
                connection, "select message_id from backstop_entry where queued_at is not null",
                row -> row.getString(1)))).containsExactly(rows.get(0).messageId()));
    }

    private JobStatus delete(String... bodies) throws MQException {
        sender.put("BOQ", bodies.length, i -> Sender.text(bodies[i]));
        return run(request(DELETE, EVERYTHING, ""));
    }

    /** As a server does that hangs between a get and its commit. */
    private void lockFirst(String queue) throws MQException {
        MQQueue opened = sender.connection().accessQueue(queue, CMQC.MQOO_INPUT_SHARED);
        MQGetMessageOptions inSyncpoint = new MQGetMessageOptions();
        inSyncpoint.options = CMQC.MQGMO_SYNCPOINT;
        opened.get(new MQMessage(), inSyncpoint);
        opened.close();
    }

    private void awaitPurgeOf(JobStatus delete) {
        await().until(() -> jobs.status(delete.id()).keptUntil().isEmpty());
    }

    private List<Integer> backoutCounts(String queue) {
        return queueManager.queue(queue).browse().stream().map(message -> message.descriptor().backoutCount()).toList();
    }
}
