// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static io.github.backstop.qmgr.client.JmsClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client learns DEFREADA when it opens a queue, and acts on it. */
@ClientTest
class ReadAheadTest {

    @RegisterExtension
    static final ClientFixture MQ = new ClientFixture();
    /** The long one fits neither the client's first buffer nor one request. */
    private static final List<String> TEXTS = List.of("1", "2", "3".repeat(200_000), "4");

    @ParameterizedTest
    @ValueSource(ints = {DeliveryMode.PERSISTENT, DeliveryMode.NON_PERSISTENT})
    void jmsBrowsesAndReceivesEveryMessageInOrder(int mode) throws Exception {
        Queues queues = filled("YES", mode);
        try (JmsClient client = MQ.connect()) {
            Session session = client.session(Session.AUTO_ACKNOWLEDGE);
            List<String> browsed = new ArrayList<>();
            try (QueueBrowser browser = session.createBrowser(session.createQueue(queues.source()))) {
                for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements();) {
                    browsed.add(text((Message) messages.nextElement()));
                }
            }
            assertThat(browsed).isEqualTo(TEXTS);

            MessageConsumer consumer = JmsClient.consumer(session, queues);
            for (String expected : browsed) {
                assertThat(text(consumer.receive(JmsClient.PATIENCE))).isEqualTo(expected);
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"YES, 0, 2457", "YES, " + CMQC.MQOO_NO_READ_AHEAD + ", 0", "NO, 0, 0",
        "DISABLED, " + CMQC.MQOO_READ_AHEAD + ", 0"})
    void aBrowseHandleThatReadsAheadRefusesChangedOptions(String attribute, int open, int reason) throws Exception {
        Queues queues = filled(attribute, DeliveryMode.NON_PERSISTENT);
        MQQueueManager connection = new MQQueueManager(MQ.queueManager().name(),
                BaseConnection.properties(MQ.queueManager()));
        try {
            MQQueue queue = connection.accessQueue(queues.source(), CMQC.MQOO_BROWSE | open);

            assertThat(browse(queue, CMQC.MQGMO_BROWSE_FIRST)).isZero();
            assertThat(browse(queue, CMQC.MQGMO_BROWSE_NEXT)).isZero();
            assertThat(browse(queue, CMQC.MQGMO_BROWSE_NEXT | CMQC.MQGMO_MARK_BROWSE_HANDLE)).isEqualTo(reason);
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void theBaseClassesBrowseAllAndStartAgain() throws Exception {
        Queues queues = filled("YES", DeliveryMode.NON_PERSISTENT);
        MQQueueManager connection = new MQQueueManager(MQ.queueManager().name(),
                BaseConnection.properties(MQ.queueManager()));
        try {
            MQQueue queue = connection.accessQueue(queues.source(), CMQC.MQOO_BROWSE);
            for (int round = 0; round < 2; round++) {
                MQGetMessageOptions get = new MQGetMessageOptions();
                get.options = CMQC.MQGMO_BROWSE_FIRST;
                for (String expected : TEXTS) {
                    MQMessage message = new MQMessage();
                    queue.get(message, get);
                    assertThat(message.readStringOfByteLength(message.getDataLength())).isEqualTo(expected);
                    get.options = CMQC.MQGMO_BROWSE_NEXT;
                }
                assertThat(browse(queue, CMQC.MQGMO_BROWSE_NEXT)).isEqualTo(CMQC.MQRC_NO_MSG_AVAILABLE);
            }
        } finally {
            connection.disconnect();
        }
    }

    private static int browse(MQQueue queue, int options) {
        MQGetMessageOptions get = new MQGetMessageOptions();
        get.options = options;
        try {
            queue.get(new MQMessage(), get);
            return 0;
        } catch (MQException e) {
            return e.getReason();
        }
    }

    private static Queues filled(String readAhead, int mode) throws JMSException {
        Queues queues = MQ.queues().mqsc("ALTER QLOCAL(${SRC}) DEFREADA(" + readAhead + ")");
        try (JmsClient client = MQ.connect()) {
            Session session = client.session(Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(session.createQueue(queues.source()));
            producer.setDeliveryMode(mode);
            for (String text : TEXTS) {
                producer.send(session.createTextMessage(text));
            }
        }
        return queues;
    }
}
