// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static io.github.backstop.qmgr.client.JmsClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Selectors on the properties that the client takes from the message descriptor. */
@ClientTest
class DescriptorSelectorTest {

    @RegisterExtension
    static final ClientFixture MQ = new ClientFixture();

    @Test
    void groupsAreSelectedWhoeverSentThem() throws Exception {
        Queues queues = MQ.queues();
        try (JmsClient client = MQ.connect()) {
            Session session = client.session(Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(session.createQueue(queues.source()));
            for (int number = 1; number <= 3; number++) {
                Message message = session.createTextMessage("jms" + number);
                message.setStringProperty("JMSXGroupID", "orders");
                message.setIntProperty("JMSXGroupSeq", number);
                message.setBooleanProperty("JMS_IBM_Last_Msg_In_Group", number == 3);
                producer.send(message);
            }
            producer.send(session.createTextMessage("in no group"));
            putWithBaseClasses(queues, 0);

            assertThat(select(session, queues, "JMS_IBM_Last_Msg_In_Group=TRUE")).containsExactly("jms3", "base");
            assertThat(select(session, queues, "JMSXGroupID='ID:ab" + "0".repeat(46) + "'")).containsExactly("base");
            assertThat(select(session, queues, "JMSXGroupID='orders'")).containsExactly("jms1", "jms2", "jms3");
            assertThat(select(session, queues, "JMSXGroupSeq=1")).containsExactly("jms1", "base");
            assertThat(select(session, queues, "JMSXGroupID IS NULL")).containsExactly("in no group");
        }
    }

    @Test
    void aMessageIsSelectedByTheValuesThatABrowserShows() throws Exception {
        Queues queues = MQ.queues();
        putWithBaseClasses(queues, CMQC.MQRO_EXCEPTION_WITH_DATA | CMQC.MQRO_EXPIRATION | CMQC.MQRO_COA_WITH_FULL_DATA
                | CMQC.MQRO_COD | CMQC.MQRO_PAN | CMQC.MQRO_NAN | CMQC.MQRO_PASS_MSG_ID | CMQC.MQRO_PASS_CORREL_ID
                | CMQC.MQRO_DISCARD_MSG);
        try (JmsClient client = MQ.connect()) {
            Session session = client.session(Session.AUTO_ACKNOWLEDGE);
            Message shown = (Message) session.createBrowser(session.createQueue(queues.source())).getEnumeration()
                    .nextElement();
            List<String> selectors = new ArrayList<>(List.of("JMSTimestamp = " + shown.getJMSTimestamp()));
            for (Enumeration<?> names = shown.getPropertyNames(); names.hasMoreElements();) {
                String name = (String) names.nextElement();
                Object value = shown.getObjectProperty(name);
                if (!name.equals("JMS_IBM_Character_Set")) { // a name that only the Java client has for a CCSID
                    selectors.add(name + " = " + (value instanceof String text ? "'" + text.strip() + "'" : value));
                }
            }

            assertThat(selectors).hasSizeGreaterThan(18).allSatisfy(selector ->
                    assertThat(select(session, queues, selector)).as(selector).containsExactly("base"));
        }
    }

    private static void putWithBaseClasses(Queues queues, int report) throws Exception {
        MQQueueManager connection = new MQQueueManager(MQ.queueManager().name(),
                BaseConnection.properties(MQ.queueManager()));
        try {
            MQMessage message = new MQMessage();
            message.format = CMQC.MQFMT_STRING;
            message.messageFlags = CMQC.MQMF_LAST_MSG_IN_GROUP;
            message.groupId = Arrays.copyOf(new byte[] {(byte) 0xab}, 24);
            message.report = report;
            message.replyToQueueName = queues.reply();
            message.writeString("base");
            connection.accessQueue(queues.source(), CMQC.MQOO_OUTPUT).put(message, new MQPutMessageOptions());
        } finally {
            connection.disconnect();
        }
    }

    private static List<String> select(Session session, Queues queues, String selector) throws JMSException {
        List<String> texts = new ArrayList<>();
        try (QueueBrowser browser = session.createBrowser(session.createQueue(queues.source()), selector)) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements();) {
                texts.add(text((Message) messages.nextElement()));
            }
        }
        return texts;
    }
}
