// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.port.verdict.Places;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import io.github.backstop.requeue.jms.AnsweredSend;
import io.github.backstop.requeue.jms.MessageCopy;
import io.github.backstop.requeue.jms.QueueMove;
import io.github.backstop.requeue.jms.RequeueConnection;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.openwire.OpenWireFormat;
import org.apache.activemq.util.ByteSequence;
import org.junit.jupiter.api.Test;

/**
 * A message of the queue ORDERS, and the copy with {@code backstop_*} properties that c18caf97 made when it moved the
 * message. Both files are in version 12 of ActiveMQ's wire format, and must never be edited.
 */
class ReleasedCopyTest extends ActiveMqFixture {
    private static final Path FILES = Path.of("src/test/resources/moved-messages/c18caf97");
    private static final int WIRE_VERSION = 12;

    @Test
    void onlyThePortOfItsQueueListsAndResendsIt() throws Exception {
        putCopyOn("BOQ");
        putCopyOn("DLQ");
        try (TestNaming naming = TestNaming.open()) {
            naming.bind("jms/requeue", new ActiveMQConnectionFactory(url));
            ListenerPortMXBean orders = port("ORDERS");
            ListenerPortMXBean refunds = port("REFUNDS");

            assertThat(orders.browseMessages("DEAD_LETTER", 2)).extracting(OpenMessage::getOrigin)
                    .containsExactly("ORDERS");
            assertThat(refunds.browseMessages("DEAD_LETTER", 2)).isEmpty();
            String id = orders.browseMessages("BACKOUT", 1).get(0).getMessageId();
            assertThat(orders.readMessage("BACKOUT", id, 100).getHeaders()).containsAllEntriesOf(Map.of(
                    "backstop_messageId", read("original").getJMSMessageID(), "backstop_reason", "2362",
                    "backstop_failures", "2", "backstop_exception", "java.lang.ArithmeticException",
                    "backstop_message", "no price"));
            assertThatThrownBy(() -> refunds.handleMessage("resend", "BACKOUT", id, "olga"))
                    .hasMessageContaining("it came from queue ORDERS");
        }
    }

    @Test
    void aMessageThatNamesNoQueueGetsItsOriginOnlyFromTheOperator() throws Exception {
        try (TestNaming naming = TestNaming.open();
                Connection connection = new ActiveMQConnectionFactory(url).createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(session.createQueue("BOQ")).send(session.createTextMessage("a refund"));
            naming.bind("jms/requeue", new ActiveMQConnectionFactory(url));
            ListenerPortMXBean orders = port("ORDERS");
            String id = orders.browseMessages("BACKOUT", 1).get(0).getMessageId();

            assertThatThrownBy(() -> orders.handleMessage("resend", "BACKOUT", id, "olga"))
                    .hasMessageContaining("its origin is unknown");
            assertThatThrownBy(() -> orders.resendMessage("BACKOUT", id, "REFUNDS", "olga"))
                    .hasMessageContaining("it came from queue REFUNDS");
            assertThatThrownBy(() -> orders.resendMessage("BACKOUT", id, "ORDERS", "olga"))
                    .as("the origin has passed, and this fixture has no transactions for the resend itself")
                    .hasMessageContaining("a transaction of the server's");
        }
    }

    @Test
    void aMoveThatTheUpgradeInterruptedMakesNoSecondCopy() throws Exception {
        putCopyOn("BOQ");

        new QueueMove(new QueueMove.Request("port ORDERS", read("original"), 2, new Places("ORDERS", "BOQ", ""), false,
                false, Map.of()), new RequeueConnection(new ActiveMQConnectionFactory(url), AnsweredSend.WAITS,
                new MessageCopy("ORDERS", ObjectMessage::getObject), Clock.systemUTC()), Optional.of("ORDERS"))
                .descend();

        assertThat(depth("BOQ")).isOne();
    }

    private ListenerPortMXBean port(String queue) throws ResourceException {
        activate(queue, TestBean.forgetful(queue, (message, transaction) -> { }), spec -> {
            spec.setRequeueConnectionFactory("jms/requeue");
            spec.setBackoutThreshold("2");
            spec.setBackoutRequeueQueue("BOQ");
            spec.setDeadLetterQueue("DLQ");
        });
        return Ports.awaitState(queue, "STARTED");
    }

    private void putCopyOn(String queue) throws IOException, JMSException {
        try (Connection connection = new ActiveMQConnectionFactory(url).createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(session.createQueue(queue)).send(read("copy"));
        }
    }

    private static Message read(String name) throws IOException {
        return (Message) new OpenWireFormat(WIRE_VERSION)
                .unmarshal(new ByteSequence(Files.readAllBytes(FILES.resolve(name + ".openwire"))));
    }
}
