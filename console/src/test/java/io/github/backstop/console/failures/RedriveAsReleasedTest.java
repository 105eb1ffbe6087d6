// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.console.api.model.RedriveStatus;
import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.deadletters.RedriveWish;
import io.github.backstop.dlq.management.DeadLetterQueueMXBean;
import io.github.backstop.dlq.management.OpenRedrive;
import io.github.backstop.fleet.ports.PortBean;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.formats.MessageDescriptor;
import io.github.backstop.port.management.OpenHistoryEntry;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.qmgr.queue.LocalQueue;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import javax.management.JMX;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What programs saw of a redrive before it became a job. */
@Tag("slow")
class RedriveAsReleasedTest extends Incident {
    private static final String PORT = "LP.ORDERS";
    private static final RedriveWish ALL = new RedriveWish("", "", 0, 0, false);
    private static final RedriveWish SLOWLY = new RedriveWish("", "", 0, 0.001, false);

    private final Logger log = Logger.getLogger("io.github.backstop.dlq");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final DeadLetters letters = new DeadLetters(MBEANS);
    private final DeadLetterQueueMXBean mxBean = JMX.newMXBeanProxy(MBEANS,
            PortBean.objectName("io.github.backstop:type=DeadLetterQueue,name=\"" + PORT + '"'),
            DeadLetterQueueMXBean.class);
    private Redrives redrives;

    @BeforeEach
    void threeDeadLetters() throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", 3, i -> Sender.dead(2053, "OTHER", "", i, Sender.text("letter")));
        redrives = new Redrives(letters, jobs);
        log.setFilter(line -> lines.add(line.getMessage()));
    }

    @AfterEach
    void stopListening() {
        log.setFilter(null);
    }

    @Test
    void theMxBeanShowsAndCancelsAJobWhichLogsAllThat() {
        redrives.start(PORT, SLOWLY, OPERATOR);
        await().until(() -> mxBean.getRedrive().getRedriven() == 1);
        assertThat(mxBean.getRedrive().getState()).isEqualTo("RUNNING");

        mxBean.cancelRedrive(OPERATOR.name());

        awaitState("CANCELLED");
        assertThat(depth("DLQ")).isEqualTo(2);
        assertThatIllegalStateException().isThrownBy(() -> mxBean.cancelRedrive("x"))
                .withMessage("no redrive is under way");
        await().untilAsserted(() -> assertThat(lines).contains(
                "BSTP0620I port LP.ORDERS: " + OPERATOR.name() + " sends dead letters of queue DLQ back (all)",
                "BSTP0623I port LP.ORDERS: " + OPERATOR.name() + " has cancelled the sending back of dead letters",
                "BSTP0621I port LP.ORDERS: dead letters of queue DLQ: 1 of 1 messages were sent back; it was "
                        + "cancelled, the others were not moved"));
    }

    /** The queue holds three others, a match, two others, two matches and another. */
    @ParameterizedTest
    @CsvSource({"0, 0.001, CANCELLED, 6, 1", "2, 0, DONE, 7, 2", "0, 0, DONE, 9, 3"})
    void aJobCountsOnlyWhatItHasReachedAsThePortDoes(int most, double perSecond, String end, int seen, int matched)
            throws Exception {
        RedriveWish wish = new RedriveWish("REASON(2085)", "", most, perSecond, false);
        List<Runnable> starts = List.of(() -> letters.redrive(PORT, wish, "script"),
                () -> redrives.start(PORT, wish, OPERATOR));
        for (int run = 0; run < starts.size(); run++) {
            queueManager.mqsc("CLEAR QLOCAL(DLQ)");
            sender.put("DLQ", 9, i -> Sender.dead(Set.of(3, 6, 7).contains(i) ? 2085 : 2053, "OTHER", "", i,
                    Sender.text("letter")));

            starts.get(run).run();
            if (end.equals("CANCELLED")) {
                await().untilAsserted(() -> assertCounts("RUNNING", seen, matched));
                mxBean.cancelRedrive("script");
            }

            awaitEnds(run + 1);
            assertCounts(end, seen, matched);
        }
    }

    private void assertCounts(String state, int seen, int matched) {
        assertThat(RedriveStatus.of(letters.progress(PORT)))
                .isEqualTo(new RedriveStatus("", matched, matched, 0, seen, state));
    }

    @Test
    void theLatestRedriveIsShownWhoeverRanIt() {
        redrives.start(PORT, new RedriveWish("", "", 1, 0, false), OPERATOR);
        awaitState("DONE");

        letters.redrive(PORT, ALL, OPERATOR.name());
        awaitEnds(2);

        assertThat(mxBean.getRedrive().getRedriven()).isEqualTo(2);
    }

    @Test
    void oneRunsAtATimeWhoeverStartsOrResumesIt() {
        redrives.start(PORT, SLOWLY, OPERATOR);
        assertRefused(() -> letters.redrive(PORT, ALL, "script"));
        assertRefused(() -> redrives.start(PORT, ALL, OPERATOR));
        mxBean.cancelRedrive("script");
        awaitState("CANCELLED");

        letters.redrive(PORT, SLOWLY, "script");
        assertRefused(() -> redrives.start(PORT, ALL, OPERATOR));
        assertRefused(() -> jobs.resume(jobs.recent().jobs().get(0).id(), OPERATOR));
        mxBean.cancelRedrive("script");
        awaitEnds(2);
    }

    @ParameterizedTest
    @CsvSource({"MISSING, REASON(2085)", "'', REASON(2085)", "MISSING, REASON(2035)"})
    void aJobReportsRefusalsOrNoMatchInThePortsWords(String destination, String filter) throws Exception {
        sender.put("DLQ", Sender.dead(2085, destination, "", 0, Sender.text("stays")));
        RedriveWish wish = new RedriveWish(filter, "", 0, 0, false);
        letters.redrive(PORT, wish, OPERATOR.name());
        awaitEnds(1);
        OpenRedrive ofPort = mxBean.getRedrive();

        redrives.start(PORT, wish, OPERATOR);
        awaitState("DONE");
        awaitEnds(2);

        assertThat(lines.subList(2, 4)).isEqualTo(lines.subList(0, 2));
        assertThat(lines.get(3)).endsWith(filter.contains("2085") ? "the last one by " + ofPort.getLastRefusal()
                : "DLQ: 0 of 0 messages were sent back");
        assertThat(mxBean.getRedrive()).usingRecursiveComparison().ignoringFields("began").isEqualTo(ofPort);
    }

    @Test
    void aJobIsAmongThePortsEventsAndOnlyOnceInTheAudit() {
        redrives.start(PORT, ALL, OPERATOR);
        awaitState("DONE");

        assertThat(new Ports(MBEANS).port(PORT).getHistory()).filteredOn(event -> event.getId().equals("BSTP0756I"))
                .extracting(OpenHistoryEntry::getText).containsExactly("redriven from DLQ");
        assertThat(auditedIds("redriven from DLQ")).hasSize(3);
    }

    @Test
    void aDestinationWithAnAtSignStaysAndTheOthersGoAsAJob() throws Exception {
        sender.put("DLQ", Sender.dead(2085, "OTHER@QM1", "", 0, Sender.text("stays")));

        redrives.start(PORT, ALL, OPERATOR);
        awaitState("DONE");

        assertThat(jobs.recent().jobs()).extracting(JobStatus::done, JobStatus::refused).containsExactly(tuple(3, 1));
        assertThat(mxBean.getRedrive().getLastRefusal()).startsWith("queue OTHER@QM1: ");
        assertThat(depth("DLQ")).isOne();
    }

    /** An MQPUT would give the message an id, so it is placed on the queue directly. */
    @Test
    void messagesWithoutAnIdGoAsAJobAndNoOtherGoesInTheirPlace() throws Exception {
        MQMessage model = Sender.dead(2085, "OTHER", "", 0, Sender.text("nameless"));
        model.persistence = CMQC.MQPER_NOT_PERSISTENT;
        sender.put("BOQ", model);
        QueuedMessage copy = queueManager.queue("BOQ").browse().get(0);
        for (int i = 0; i < 2; i++) {
            ((LocalQueue) queueManager.queue("DLQ")).put(copy.descriptor().toBuilder()
                    .messageId(MessageDescriptor.NO_ID).build(), copy.data(), false, Integer.MAX_VALUE);
        }

        redrives.start(PORT, new RedriveWish("REASON(2085)", "", 0, 0, false), OPERATOR);
        awaitState("DONE");

        assertThat(bodies("OTHER")).containsExactly("nameless", "nameless");
        assertThat(jobs.recent().jobs()).extracting(JobStatus::done).containsExactly(2);
        assertThat(depth("DLQ")).isEqualTo(3);
    }

    private void awaitState(String state) {
        await().until(() -> mxBean.getRedrive().getState().equals(state));
    }

    /** The port logs an end on a thread of its own, and a late line would reach the next test. */
    private void awaitEnds(int count) {
        await().until(() -> lines.stream().filter(line -> line.startsWith("BSTP0621I")).count() == count);
    }

    private static void assertRefused(ThrowingCallable start) {
        assertThatThrownBy(start).hasMessage("a redrive is under way; cancel it, or wait for its end");
    }
}
