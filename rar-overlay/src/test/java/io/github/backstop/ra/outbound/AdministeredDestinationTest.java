// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopQueue;
import io.github.backstop.ra.BackstopTopic;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("client")
class AdministeredDestinationTest {
    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1")
            .mqsc("DEFINE QLOCAL(OUT)\nDEFINE QLOCAL(REPLIES)").start();
    private final TestPool pool = new TestPool();
    private final ConnectionFactory factory = factory();

    private ConnectionFactory factory() {
        BackstopManagedConnectionFactory managed = new BackstopManagedConnectionFactory();
        managed.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        return (ConnectionFactory) managed.createConnectionFactory(pool);
    }

    @AfterEach
    void close() {
        queueManager.close();
    }

    private static BackstopQueue queue(String name) {
        BackstopQueue queue = new BackstopQueue();
        queue.setBaseQueueName(name);
        return queue;
    }

    @Test
    void thePropertiesOfAQueueShapeTheMessage() throws Exception {
        BackstopQueue out = queue("OUT");
        out.giveAll(Map.of("targetClient", "MQ", "CCSID", "500", "persistence", "NON", "priority", "7",
                "expiry", "600000", "encoding", "RRN", "arbitraryProperties", "MDREAD=YES", "failIfQuiesce", "false",
                "putAsyncAllowed", "DISABLED", "readAheadAllowed", "QUEUE"));
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            Message sent = session.createTextMessage("order");
            sent.setJMSReplyTo(queue("REPLIES"));
            session.createProducer(out).send(sent);
            connection.start();

            assertThat(session.createBrowser(out).getEnumeration().hasMoreElements()).isTrue();
            Message received = session.createConsumer(out).receive(60_000);
            assertThat(received.getBody(String.class)).isEqualTo("order");
            Map.of("Format", "MQSTR", "CodedCharSetId", "500", "Persistence", "0", "Priority", "7", "Encoding", "290",
                    "ReplyToQ", "REPLIES").forEach((field, value) -> assertThat(Unchecked.call(() ->
                            received.getStringProperty("JMS_IBM_MQMD_" + field)).trim()).as(field).isEqualTo(value));
            assertThat(received.getIntProperty("JMS_IBM_MQMD_Expiry")).isBetween(1, 6000);
        }
    }

    @Test
    void aContextPublishesToATopicAndRepliesToAQueue() throws Exception {
        BackstopTopic prices = new BackstopTopic();
        prices.setName("prices/eu");
        prices.giveAll(Map.of("brokerVersion", "1", "brokerDurSubQueue", "SYSTEM.JMS.D.SUBSCRIBER.QUEUE",
                "brokerPubQueueManager", "QM1"));
        try (JMSContext context = factory.createContext()) {
            JMSConsumer subscriber = context.createSharedConsumer(prices, "all");
            context.createProducer().setJMSReplyTo(queue("REPLIES")).send(prices, "42");
            context.createProducer().send(subscriber.receive(60_000).getJMSReplyTo(), "thanks");

            assertThat(context.createConsumer(queue("REPLIES")).receiveBody(String.class, 60_000)).isEqualTo("thanks");
        }
    }

    @ParameterizedTest
    @CsvSource({"targetClient,COBOL", "priority,10", "expiry,-5", "encoding,NRX", "baseQueueName,a b"})
    void anInvalidPropertyIsNamedAndNothingIsSent(String name, String value) {
        BackstopQueue out = queue("OUT");
        out.giveAll(Map.of(name, value));
        try (JMSContext context = factory.createContext()) {
            assertThatThrownBy(() -> context.createProducer().send(out, "order"))
                    .hasMessageStartingWith(name + "=" + value + " is invalid");
        }
        assertThat(queueManager.queue("OUT").depth()).isZero();
    }
}
