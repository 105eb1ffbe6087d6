// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQXAConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.Variant;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both readings of each behaviour that IBM leaves open. */
@ClientTest
class VariantTest {

    @ParameterizedTest(name = "kept: {0}, ended: {1}")
    @CsvSource({"true, true", "true, false", "false, true"})
    void onlyAnEndedBranchCanOutliveItsConnection(boolean kept, boolean ended) throws Exception {
        Xid branch = Branch.next();
        try (EmbeddedQueueManager queueManager = start(kept, Variant.KEEP_ENDED_BRANCHES)) {
            try (XAConnection connection = connectAndSend(queueManager)) {
                XASession session = connection.createXASession();
                session.getXAResource().start(branch, XAResource.TMNOFLAGS);
                assertThat(session.createConsumer(session.createQueue("Q1")).receiveNoWait()).isNotNull();
                if (ended) {
                    session.getXAResource().end(branch, XAResource.TMSUCCESS);
                }
                queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN) MODE(FORCE) STATUS(INACTIVE)");
                await().until(() -> !isConnected(queueManager));
            } catch (JMSException closingABrokenConnection) {
                assertThat(isConnected(queueManager)).isFalse();
            }

            try (XAConnection other = factory(queueManager).createXAConnection()) {
                other.start();
                Session session = other.createSession();
                MessageConsumer consumer = session.createConsumer(session.createQueue("Q1"));
                XAResource resource = other.createXASession().getXAResource();
                assertThat(resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)).isNullOrEmpty();
                if (kept && ended) {
                    assertThat(consumer.receiveNoWait()).isNull();
                    resource.rollback(branch);
                }
                assertThat(consumer.receive(JmsClient.PATIENCE).getJMSRedelivered()).isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aSelectorCountsDeliveriesFromZeroOrOne(boolean fromZero, int count) throws Exception {
        try (EmbeddedQueueManager queueManager = start(fromZero, Variant.DELIVERY_COUNT_FROM_ZERO);
                XAConnection connection = connectAndSend(queueManager)) {
            Session session = connection.createSession();

            Message message = session.createConsumer(session.createQueue("Q1"), "JMSXDeliveryCount = " + count)
                    .receiveNoWait();

            assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
        }
    }

    private static EmbeddedQueueManager start(boolean enabled, Variant variant) {
        EmbeddedQueueManager.Builder builder = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q1)");
        return (enabled ? builder.variant(variant) : builder).start();
    }

    private static boolean isConnected(EmbeddedQueueManager queueManager) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        queueManager.mqscPrompt(new BufferedReader(new StringReader("DISPLAY CONN(*) CHANNEL\n")),
                new PrintStream(answer, true, StandardCharsets.UTF_8));
        return answer.toString(StandardCharsets.UTF_8).contains("SYSTEM.DEF.SVRCONN");
    }

    private static XAConnection connectAndSend(EmbeddedQueueManager queueManager) throws JMSException {
        XAConnection connection = factory(queueManager).createXAConnection();
        connection.start();
        Session session = connection.createSession();
        session.createProducer(session.createQueue("Q1")).send(session.createTextMessage("one"));
        return connection;
    }

    private static MQXAConnectionFactory factory(EmbeddedQueueManager queueManager) throws JMSException {
        MQXAConnectionFactory factory = new MQXAConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setHostName("127.0.0.1");
        factory.setPort(queueManager.port());
        factory.setChannel("SYSTEM.DEF.SVRCONN");
        return factory;
    }
}
