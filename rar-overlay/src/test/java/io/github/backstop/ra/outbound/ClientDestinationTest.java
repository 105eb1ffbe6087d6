// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.msg.client.jakarta.jms.JmsDestination;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.ra.BackstopMQQueue;
import io.github.backstop.ra.BackstopMQTopic;
import io.github.backstop.ra.BackstopQueue;
import io.github.backstop.ra.config.PropertyPairs;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The administered objects that can be cast to IBM's classes. */
@Tag("client")
class ClientDestinationTest extends OutboundFixture {
    private static final String OPTIONS = "targetClient=MQ; CCSID=500; priority=7; expiry=3600000; persistence=NON";

    private static BackstopMQQueue queue(String name, String options) throws JMSException {
        BackstopMQQueue queue = new BackstopMQQueue();
        queue.setOptions(options); // servers set properties in any order
        if (name != null) {
            queue.setBaseQueueName(name);
        }
        return queue;
    }

    @Test
    void aQueueHasTheSameSettingsAsTheOrdinaryObject() throws Exception {
        BackstopQueue ordinary = new BackstopQueue();
        ordinary.setBaseQueueName("OUT");
        ordinary.giveAll(PropertyPairs.parse(OPTIONS));
        Queue queue = queue("OUT", OPTIONS);

        assertThat(queue.getQueueName().split("[?&]")).containsExactlyInAnyOrder(ordinary.getQueueName().split("[?&]"));
        assertThat(((JmsDestination) queue).getIntProperty(WMQConstants.WMQ_CCSID)).isEqualTo(500);
    }

    @Test
    void whatTheApplicationSetsOnAQueueShapesTheMessage() throws Exception {
        Queue queue = queue("OUT", "CCSID=500");
        ((MQQueue) queue).setTargetClient(WMQConstants.WMQ_CLIENT_NONJMS_MQ);
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setJMSReplyTo(queue("REPLIES", null)).send(queue, "HELLO");
        }

        var sent = queueManager.queue("OUT").browse().get(0);
        assertThat(new String(sent.data(), "IBM500")).isEqualTo("HELLO");
        assertThat(sent.descriptor().replyToQueue().trim()).isEqualTo("REPLIES");
    }

    @Test
    void aTopicPublishesAndTakesBrokerOptions() throws Exception {
        BackstopMQTopic topic = new BackstopMQTopic();
        topic.setBaseTopicName("news");
        topic.setOptions("brokerVersion=V1; priority=2");
        try (JMSContext context = factory.createContext()) {
            var subscriber = context.createConsumer(topic);
            context.createProducer().send(topic, "extra");

            assertThat(subscriber.receive(30_000).getJMSPriority()).isEqualTo(2);
        }
        assertThat(topic.getBrokerVersion()).isEqualTo(WMQConstants.WMQ_BROKER_V1);
    }

    @ParameterizedTest
    @CsvSource({"OUT, targetClient=COBOL, targetClient", "OUT, targetKlient=MQ, targetKlient", "OUT, MQ, name=value",
        "OUT, brokerVersion=V1, brokerVersion", ", CCSID=500, baseQueueName"})
    void anInvalidObjectSendsNothing(String name, String options, String reason) throws Exception {
        Queue queue = queue(name, options);
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();

            assertThatThrownBy(() -> session.createProducer(queue).send(session.createTextMessage("x")))
                    .isInstanceOf(InvalidDestinationException.class).hasMessageContaining(reason);
        }
    }

    @Test
    void aQueueSurvivesSerialization() throws Exception {
        try (JMSContext context = factory.createContext()) {
            BackstopMQQueue queue = queue("OUT", OPTIONS);
            BackstopMQQueue copy = (BackstopMQQueue) context.createObjectMessage(queue).getObject();

            assertThat(new HashMap<>(copy)).isEqualTo(new HashMap<>(queue));
            assertThat(copy.getOptions()).isEqualTo(OPTIONS);
        }
    }
}
