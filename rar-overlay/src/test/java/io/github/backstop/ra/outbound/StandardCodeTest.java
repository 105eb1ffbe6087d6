// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jakarta.jms.MQTopic;
import io.github.backstop.ra.BackstopMQQueue;
import io.github.backstop.ra.BackstopMQTopic;
import io.github.backstop.ra.BackstopQueue;
import io.github.backstop.ra.BackstopTopic;
import io.github.backstop.ra.config.DestinationBean;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Results that Jakarta Messaging promises, and that IBM's client gives without the adapter. */
class StandardCodeTest extends OutboundFixture {

    static List<Destination> destinations() throws JMSException {
        BackstopQueue queue = new BackstopQueue();
        queue.setBaseQueueName("OUT");
        BackstopQueue urgent = new BackstopQueue();
        urgent.giveAll(Map.of("baseQueueName", "OUT", "baseQueueManagerName", "QM1", "priority", "7"));
        BackstopTopic topic = new BackstopTopic();
        topic.setBaseTopicName("prices");
        BackstopMQQueue castableQueue = new BackstopMQQueue();
        castableQueue.setBaseQueueName("OUT");
        BackstopMQTopic castableTopic = new BackstopMQTopic();
        castableTopic.setBaseTopicName("prices");
        return List.of(queue, urgent, topic, castableQueue, castableTopic);
    }

    @ParameterizedTest
    @MethodSource("destinations")
    void anAdministeredDestinationEqualsThatOfItsMessages(Destination destination) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(destination);
            connection.start();
            Message first = session.createMessage();
            Message second = session.createMessage();
            first.setJMSReplyTo(destination);
            session.createProducer(destination).send(first);
            session.createProducer(null).send(destination, second);

            for (Object header : List.of(first.getJMSDestination(), first.getJMSReplyTo(),
                    second.getJMSDestination())) {
                assertThat(destination).isEqualTo(header);
                if (destination instanceof DestinationBean) { // IBM's messages copy an object of their own classes
                    assertThat(header).isSameAs(destination);
                }
            }
            for (int i = 0; i < 2; i++) {
                Destination received = consumer.receive().getJMSDestination();
                assertThat(received).isOfAnyClassIn(MQQueue.class, MQTopic.class).hasSameHashCodeAs(destination);
                assertThat(destination.equals(received)).isTrue();
                assertThat(received.equals(destination)).as("IBM's classes do not even equal a subclass").isFalse();
            }
            assertThat(destination).isNotIn(new MQQueue("prices"), new MQTopic("OUT"), destination.toString(), null);
        }
    }

    @Test
    void aReplyQueueThatNamesItsQueueManagerEqualsTheReceivedOne() throws JMSException {
        BackstopQueue replies = new BackstopQueue();
        replies.giveAll(Map.of("baseQueueName", "OUT", "baseQueueManagerName", "QM1"));
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setJMSReplyTo(replies).send(replies, "request");

            assertThat(replies.equals(context.createConsumer(replies).receive().getJMSReplyTo())).isTrue();
        }
    }

    @Test
    void bothKindsOfAdministeredObjectAreEqualAndInvalidOnesCanBeCompared() throws JMSException {
        assertThat(new HashSet<>(destinations())).hasSize(3).containsAll(destinations());
        assertThat(new BackstopQueue()).isEqualTo(new BackstopQueue()).hasSameHashCodeAs(new BackstopQueue())
                .isNotEqualTo(new BackstopTopic()).isNotEqualTo(new MQQueue());
        assertThat(new BackstopMQQueue().equals(new BackstopMQQueue())).isTrue();
    }

    @Test
    void anUnknownSessionModeIsRefusedUnlessItIsIgnored() throws Exception {
        assertThatThrownBy(() -> factory.createContext(77)).isInstanceOf(JMSRuntimeException.class)
                .hasMessageContaining("77");
        try (Connection connection = factory.createConnection()) {
            assertThatThrownBy(() -> connection.createSession(false, -1)).isInstanceOf(JMSException.class);
            connection.createSession(false, 0).close();
            Session transacted = connection.createSession(true, -1);
            send(transacted, "sent");
            transacted.commit();
        }
        assertThat(drain()).containsExactly("sent");
    }

    @Test
    void aProducerWithoutACorrelationIdKeepsTheMessagesOwn() throws JMSException {
        try (JMSContext context = factory.createContext()) {
            Queue queue = context.createQueue("OUT");
            Message message = context.createMessage();
            message.setJMSCorrelationID("own");
            context.createProducer().setJMSCorrelationID("other").setJMSCorrelationID(null).send(queue, message);

            assertThat(context.createConsumer(queue).receive().getJMSCorrelationID()).isEqualTo("own");
        }
    }

    @Test
    void theUserOfADefinitionWinsOverWhatAServerCopiesFromTheAdapter() throws JMSException {
        managed.setUser("billing");
        managed.setUserName("adapter");
        managed.setUsername("adapter");
        managed.setPassword("pw");
        send("invoice");

        try (JMSContext context = factory.createContext()) {
            assertThat(context.createConsumer(context.createQueue("OUT")).receive().getStringProperty("JMSXUserID"))
                    .startsWith("billing");
        }
    }

    @Test
    void aProducerMayAskForSynchronousSends() {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setAsync(null).send(context.createQueue("OUT"), "sent");
        }
        assertThat(drain()).containsExactly("sent");
    }
}
