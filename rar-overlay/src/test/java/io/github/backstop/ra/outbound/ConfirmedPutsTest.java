// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQQueue;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.mq.MqFailure;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends through JMSContext, whose producer has no destination, inside a transaction. */
@Tag("client")
class ConfirmedPutsTest extends OutboundFixture {

    @ParameterizedTest
    @CsvSource({"queue:///UNDEFINED, UNDEFINED, 2085", "queue:///FULL, FULL, 2053", "topic://shut, shut, 2051"})
    void aFailedSendThrowsWithDestinationAndReason(String uri, String name, int reason) throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(FULL) MAXDEPTH(0)\nDEFINE TOPIC(SHUT) TOPICSTR('shut') PUB(DISABLED)");
        container.begin();
        try (JMSContext context = factory.createContext()) {
            Destination to = uri.startsWith("topic") ? context.createTopic(uri) : context.createQueue(uri);

            assertThatThrownBy(() -> context.createProducer().send(to, "refused")).hasMessageContaining(name)
                    .satisfies(thrown -> assertThat(MqFailure.of(thrown).reason()).isEqualTo(reason));

            context.createProducer().send(context.createQueue("OUT"), "instead");
        }
        container.commit();

        assertThat(drain()).containsExactly("instead");
    }

    @Test
    void theMessageIsTheSameAsFromAProducerWithADestination() throws Exception {
        container.begin();
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MQQueue out = (MQQueue) session.createQueue("queue:///OUT?priority=7");
            out.setMQMDWriteEnabled(true);
            for (boolean anonymous : List.of(false, true)) {
                Message message = session.createTextMessage("reply");
                message.setIntProperty("JMS_IBM_MQMD_MsgType", CMQC.MQMT_APPL_FIRST);
                if (anonymous) {
                    session.createProducer(null).send(out, message);
                } else {
                    session.createProducer(out).send(message);
                }
                assertThat(message.getJMSDestination()).isEqualTo(out);
            }
        }
        container.commit();

        List<String> stored = queueManager.queue("OUT").browse().stream().map(message -> message.descriptor()
                .messageType() + " " + message.descriptor().priority()
                + new String(message.data(), StandardCharsets.ISO_8859_1).replaceAll("<Tms>\\d+", "")).toList();
        assertThat(stored.get(1)).isEqualTo(stored.get(0)).startsWith(CMQC.MQMT_APPL_FIRST + " 7");
    }

    @Test
    void temporaryDestinationsAreReached() throws Exception {
        try (JMSContext context = factory.createContext()) {
            for (Destination temporary : List.of(context.createTemporaryQueue(), context.createTemporaryTopic())) {
                JMSConsumer consumer = context.createConsumer(temporary);

                context.createProducer().send(temporary, "reply");

                assertThat(consumer.receiveBody(String.class, 30_000)).isEqualTo("reply");
            }
        }
    }

    @Test
    void aDestinationMayStillAskForAsynchronousPuts() throws Exception {
        queueManager.recorder().start();
        container.begin();
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("queue:///OUT?putAsyncAllowed=1"), "unconfirmed");
        }
        container.commit();

        assertThat(queueManager.recorder().calls(Verb.MQPUT1, "OUT")).singleElement()
                .matches(put -> (put.options() & CMQC.MQPMO_ASYNC_RESPONSE) != 0);
    }
}
