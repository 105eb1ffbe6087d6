// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which deliveries count as the same message, for a move without XA. */
class MoveIdTest {

    private static Message message(Map<String, Object> changes) {
        Map<String, Object> values = new HashMap<>(Map.of("text", "body", "JMSMessageID", "ID:1", "JMSTimestamp", 7L,
                "order", 5));
        values.putAll(changes);
        return FakeProvider.message(values);
    }

    private static Optional<MoveId> id(Map<String, Object> changes) throws JMSException {
        return MoveId.of("port A", "Q", message(changes));
    }

    @Test
    void aRedeliveryHasTheSameId() throws JMSException {
        assertThat(id(Map.of("JMSXDeliveryCount", 4, "JMSRedelivered", true))).isPresent().isEqualTo(id(Map.of()));
    }

    @Test
    void messagesThatShareAnIdDifferByTimeContentSourceOrMover() throws JMSException {
        assertThat(List.of(id(Map.of()), id(Map.of("JMSTimestamp", 8L)), id(Map.of("text", "other")),
                id(Map.of("order", 6)), id(Map.of("JMSCorrelationID", "c")),
                MoveId.of("port B", "Q", message(Map.of())), MoveId.of("port A", "R", message(Map.of()))))
                .allMatch(Optional::isPresent).doesNotHaveDuplicates();
    }

    @Test
    void thereIsNoIdWhereTwoMessagesCanBeEqualInEverything() throws JMSException {
        assertThat(id(Map.of("JMSMessageID", "ID:" + "17".repeat(24)))).isEmpty();
        assertThat(id(Map.of("JMSMessageID", "ID:AMQP_NO_PREFIX:order-5"))).isEmpty();
        assertThat(MoveId.of("port A", "Q", FakeProvider.message(Map.of("text", "body")))).isEmpty();
    }

    @Test
    void aQuoteInTheMessageIdIsEscapedInTheSelector() throws JMSException {
        assertThat(id(Map.of("JMSMessageID", "ID:o'clock")).orElseThrow().selector())
                .endsWith("backstop_messageId = 'ID:o''clock'");
    }

    @Test
    void aMessageThatWasMovedBeforeKeepsTheIdOfTheReleasedFormula() throws JMSException {
        assertThat(id(Map.of(Origin.QUEUE, "IN", Origin.REASON, 2362)).orElseThrow().value())
                .hasToString("900e50bf-ea09-3af5-8627-acce0580a8c8");
    }

    /** Messages keep this property on their queues, so each later release must know its name. */
    @Test
    void aCopyThatRelease0150HasSentIsKnownAsOne() throws JMSException {
        assertThat(Origin.isCopy(message(Map.of("backstop_copyOf", "ID:1")))).isTrue();
        assertThat(Origin.isCopy(message(Map.of()))).isFalse();
    }
}
