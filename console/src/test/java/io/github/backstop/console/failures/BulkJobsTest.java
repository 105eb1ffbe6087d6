// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static io.github.backstop.fleet.queues.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.dlq.management.DeadLetterQueueMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BulkJobsTest extends Incident {
    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    @Test
    void dryRunsAndBadRequestsChangeNothing() throws Exception {
        putFailed("ORDERS", "BOQ", 3, i -> "order");
        List<FailedMessage> before = list(MessageQuery.ALL);

        assertThat(run(new JobRequest(DELETE, EVERYTHING, "", 2, 0, true, false)).done()).isEqualTo(2);
        assertThat(run(new JobRequest(RESEND, EVERYTHING, "", 0, 0, true, false)).targets())
                .isEqualTo(Map.of("ORDERS", 3));
        assertThat(run(new JobRequest(MOVE, EVERYTHING, "TYPO", 0, 0, true, false)).note()).contains("2085");
        assertThat(run(request(MOVE, EVERYTHING, "TYPO")).state()).isEqualTo(JobState.FAILED);
        assertThat(List.of(new JobRequest(DELETE, EVERYTHING, "", 0, 0, false, false), request(MOVE, EVERYTHING, ""),
                request(MOVE, EVERYTHING, "BOQ"), request(RESEND, EVERYTHING, "OTHER")))
                .allSatisfy(bad -> assertThatThrownBy(() -> run(bad)).isInstanceOf(IllegalArgumentException.class));

        assertThat(list(MessageQuery.ALL)).isEqualTo(before);
        assertThat(auditedIds("deleted from BOQ, and kept on ORDERS.TRASH")).isEmpty();
    }

    @Test
    void aDeleteSparesLaterArrivalsAndAuditsEveryId() throws Exception {
        sender.put("BOQ", 120, i -> Sender.text("confirmed"));
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        JobPlan plan = jobs.plan(request(DELETE, EVERYTHING, ""), OPERATOR);
        advance(Duration.ofSeconds(1));
        sender.put("BOQ", Sender.text("late"));
        messages.refresh();

        run(request(DELETE, new Selection.Matching(MessageQuery.ALL, Optional.of(plan.messages().asOf())), ""));

        assertThat(bodies("BOQ")).containsExactly("late");
        assertThat(auditedIds("deleted from BOQ, and kept on ORDERS.TRASH")).containsExactlyInAnyOrderElementsOf(ids);
    }

    @Test
    void aSelectionTakesExactlyItsMessagesAmongDuplicateIdsInOnePass() throws Exception {
        sender.put("BOQ", 100, i -> Sender.withSharedId(Sender.text(String.valueOf(i))));
        List<FailedMessage> rows = list(MessageQuery.ALL);
        assertThatThrownBy(() -> run(request(DELETE, new Selection.Ids(List.of(rows.get(0).messageId())), "")))
                .hasMessageContaining("100 messages have the id");
        for (int i = 0; i < 20; i++) {
            sender.take("BOQ");
        }
        queueManager.recorder().start();

        JobStatus job = run(request(MOVE,
                ids(IntStream.range(0, 50).mapToObj(i -> rows.get(2 * i)).toList()), "OTHER"));

        assertThat(queueManager.recorder().calls()).hasSizeBetween(160, 400);
        assertThat(job.gone()).isEqualTo(10);
        assertThat(bodies("OTHER")).isEqualTo(IntStream.range(10, 50).mapToObj(i -> String.valueOf(2 * i)).toList());
    }

    @Test
    void aMessageThatComesStraightBackIsNotTakenTwice() throws Exception {
        queueManager.mqsc("DEFINE QALIAS(BOOMERANG) TARGET(BOQ)");
        sender.put("BOQ", 3, i -> Sender.withSharedId(Sender.text("order " + i)));

        assertThat(run(request(MOVE, EVERYTHING, "BOOMERANG")).done()).isEqualTo(3);
        assertThat(bodies("BOQ")).containsExactly("order 0", "order 1", "order 2");
    }

    @Test
    void cancelEndsTheWaitOfARateLimit() throws Exception {
        putFailed("ORDERS", "BOQ", 3, i -> "order " + i);
        JobStatus job = jobs.start(new JobRequest(RESEND, EVERYTHING, "", 0, 0.001, false, false), OPERATOR);
        await().until(() -> jobs.status(job.id()).done() == 1);

        jobs.cancel(job.id(), OPERATOR);

        assertThat(end(job).state()).isEqualTo(JobState.CANCELLED);
        assertThat(bodies("BOQ")).containsExactly("order 1", "order 2");
        await().until(() -> network.connections() == 0);
    }

    @Test
    void aBrokenConnectionLosesAndDuplicatesNothing() throws Exception {
        sender.put("BOQ", 100, i -> Sender.text("order " + i));
        List<String> before = bodies("BOQ");
        JobStatus job = jobs.start(new JobRequest(MOVE, EVERYTHING, "OTHER", 0, 10, false, false), OPERATOR);
        await().until(() -> jobs.status(job.id()).done() > 0);

        network.cut();

        assertThat(end(job).state()).isEqualTo(JobState.FAILED);
        await().until(() -> bodies("BOQ").size() + bodies("OTHER").size() == 100);
        assertThat(run(request(MOVE, EVERYTHING, "OTHER")).state()).isEqualTo(JobState.DONE);
        assertThat(bodies("OTHER")).isEqualTo(before);
    }

    @Test
    void theDeadLetterOperationsAreAuditedWithEveryIdToo() throws Exception {
        sender.put("DLQ", 3, i -> Sender.dead(2053, "ORDERS", "", i, Sender.text("letter")));
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        DeadLetterQueueMXBean letters = JMX.newMXBeanProxy(MBEANS,
                new ObjectName("io.github.backstop:type=DeadLetterQueue,name=\"LP.ORDERS\""),
                DeadLetterQueueMXBean.class);

        letters.workOn("delete", "DLQ", "", "", 1, 0, "", OPERATOR.name());
        letters.workOn("move", "DLQ", "OTHER", "", 1, 0, "", OPERATOR.name());
        letters.redrive("", "", 1000, 1000, false, OPERATOR.name());

        assertThat(auditedIds("delete of queue DLQ")).containsExactly(ids.get(0));
        assertThat(auditedIds("move of queue DLQ to OTHER")).containsExactly(ids.get(1));
        await().untilAsserted(() -> assertThat(auditedIds("redriven from DLQ")).containsExactly(ids.get(2)));
    }
}
