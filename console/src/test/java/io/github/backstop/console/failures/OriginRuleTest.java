// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.ra.server.Ports;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One example of each part of the rule. REFUNDS and RETURNS share a backout queue, and subscribers have BOQ. */
@Tag("slow")
class OriginRuleTest extends Incident {
    private static final JobRequest RESEND_ALL = request(Action.RESEND, EVERYTHING, "");

    private void subscriber(String name, String topic) throws Exception {
        queueManager.mqsc("""
                DEFINE QMODEL(NEWS.MODEL) DEFTYPE(PERMDYN) BOTHRESH(1) BOQNAME(BOQ) REPLACE
                DEFINE TOPIC(NEWS) TOPICSTR('NEWS') MDURMDL(NEWS.MODEL) REPLACE
                """);
        activate(name, spec -> {
            subscribe(spec, topic, name);
            spec.setMaximumRetries("5");
        });
        Ports.awaitState("LP." + name, "STARTED");
    }

    private void resendThrough(String port, FailedMessage row) {
        jobs.resendOfPort(port, "BACKOUT", row.id(), OPERATOR);
    }

    private static MQMessage publication(String format, int length) {
        return Copies.jms("<Dst>topic://NEWS</Dst>", format, "n".repeat(length).getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void aMessageThatHasFailedOnTwoQueuesWaitsForTheOperator(String details) throws Exception {
        for (String queue : List.of("REFUNDS", "RETURNS")) {
            activate(queue, spec -> {
                spec.setMaximumRetries("5");
                spec.setFailureDetails(details);
            });
        }
        sender.put("REFUNDS", Sender.jms("REFUNDS", "", "a return"));
        awaitDepth("SHARED", 1);
        run(request(Action.MOVE, ids(list(MessageQuery.ALL)), "RETURNS"));
        awaitDepth("SHARED", 1);
        FailedMessage row = list(MessageQuery.ALL).get(0);
        fixed = true;

        assertThatThrownBy(() -> run(RESEND_ALL)).hasMessageContainingAll("LP.REFUNDS", "LP.RETURNS");
        assertThatThrownBy(() -> resendThrough("LP.REFUNDS", row)).hasMessageContaining("--origin");
        run(resendTo("LP.RETURNS", EVERYTHING));
        await().until(() -> Ports.awaitState("LP.RETURNS", "STARTED").getCommitted() == 1);
    }

    @ParameterizedTest
    @CsvSource({"MQSTR, 4", "'', 4", "MQSTR, 100000"})
    void copiesWithOneIdAreToldApartByTheirCorrelId(String format, int length) throws Exception {
        for (String name : List.of("A", "B")) {
            subscriber(name, "NEWS");
            MQMessage copy = publication(format, length);
            copy.correlationId = Copies.id(name);
            new Copies(sender).put(new PortDirectory(MBEANS).route("LP." + name).input(), copy, 1);
            awaitDepth("BOQ", name.equals("A") ? 1 : 2);
        }
        List<FailedMessage> rows = list(MessageQuery.ALL);

        assertThat(rows).extracting(FailedMessage::port).containsExactly("LP.A", "LP.B");
        assertThat(jobs.plan(RESEND_ALL, OPERATOR).needsTarget()).isZero();
        assertThatThrownBy(() -> resendThrough("LP.A", rows.get(1))).hasMessageContaining("it was sent to");
        resendThrough("LP.B", rows.get(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NEWS/#", "topic://NEWS/#"})
    void aSubscriptionIsNotAssumedUnlessTheOperatorNamesItAsTheOrigin(String topic) throws Exception {
        fixed = true;
        subscriber("NEWS", topic);
        sender.put("BOQ", publication("MQSTR", 1));
        FailedMessage row = list(MessageQuery.ALL).get(0);

        assertThat(row.port()).isEmpty();
        assertThatThrownBy(() -> run(RESEND_ALL))
                .hasMessageEndingWith("Possible origins: LP.NEWS (topic NEWS/#), or another subscriber.");
        assertThatThrownBy(() -> resendThrough("LP.NEWS", row)).hasMessageContaining("its origin is unknown");
        run(resendTo("LP.NEWS", EVERYTHING));
        await().until(() -> processed.equals(List.of("n")));
    }

    @Test
    void aCopyWithAnotherIdDoesNotBorrowAFailureByItsContent() throws Exception {
        startedPort("REFUNDS", 5);
        stoppedPort("RETURNS");
        queueManager.mqsc("DEFINE SUB(A) TOPICSTR('NEWS') DEST(REFUNDS)\nDEFINE SUB(B) TOPICSTR('NEWS') DEST(SHARED)");
        sender.publish("NEWS", publication("MQSTR", 1));
        awaitDepth("SHARED", 2);

        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::messageId).doesNotHaveDuplicates();
        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::port).containsExactlyInAnyOrder("", "LP.REFUNDS");
    }

    @Test
    void aFailureOnAQueueThatNowBacksOutElsewhereLeavesNoTarget() throws Exception {
        startedPort("REFUNDS", 5);
        stoppedPort("RETURNS");
        sender.put("REFUNDS", Sender.text("a refund"));
        awaitDepth("SHARED", 1);
        sender.put("SHARED", Sender.text("unrecorded"), Sender.jms("RETURNS", "", "a return"));
        queueManager.mqsc("ALTER QLOCAL(REFUNDS) BOQNAME(BOQ)");
        advance(Duration.ofMinutes(1));
        List<FailedMessage> rows = list(MessageQuery.ALL);

        assertThat(rows).extracting(FailedMessage::origin, FailedMessage::resendTarget)
                .containsExactlyInAnyOrder(tuple("REFUNDS", ""), tuple("", ""), tuple("RETURNS", ""));
        assertThat(jobs.plan(RESEND_ALL, OPERATOR).needsTarget()).isEqualTo(3);
        rows.stream().filter(row -> row.origin().equals("REFUNDS")).forEach(row ->
                assertThatThrownBy(() -> resendThrough("LP.RETURNS", row)).hasMessageContaining("queue REFUNDS"));
    }

    @Test
    void aDeadLetterForABackoutQueueGoesOnlyToAQueueThatBacksOutThere() throws Exception {
        stoppedPort("ORDERS");
        stoppedPort("REFUNDS");
        sender.put("DLQ", Sender.dead(2053, "BOQ", "", 0, Sender.jms("REFUNDS", "", "forwarded")),
                Sender.dead(2053, "BOQ", "", 1, Sender.jms("ORDERS", "", "an order")));

        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::port).containsExactly("", "LP.ORDERS");
    }
}
