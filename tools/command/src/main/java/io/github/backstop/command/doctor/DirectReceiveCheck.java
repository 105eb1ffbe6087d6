// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.ra.inbound.DirectReceiver;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;

/** Checks on a scratch queue that the queue manager can select messages that were never backed out. */
final class DirectReceiveCheck {
    private static final String SUBJECT = "direct receive";

    private DirectReceiveCheck() { }

    static Finding run(MQQueueManager manager, MqConnector connector, String queue) throws MQException, IOException {
        ScratchMessages messages = new ScratchMessages(manager);
        messages.put(queue, messages.poison());
        messages.put(queue, messages.good());
        try (Connection connection = connector.connection()) {
            connection.start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            receiveAndRollBack(session, queue, null);
            return messages.good().equals(receiveAndRollBack(session, queue, DirectReceiver.NEVER_BACKED_OUT))
                    ? Finding.ok(SUBJECT, "the selector passes over a backed-out message")
                    : unusable("did not select the right message");
        } catch (JMSException failure) {
            return unusable("could not be tried (" + failure.getMessage() + ")");
        } finally {
            messages.remove(queue);
        }
    }

    private static String receiveAndRollBack(Session session, String queue, String selector) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(session.createQueue(queue), selector)) {
            Message message = consumer.receiveNoWait();
            return message == null ? "" : message.getBody(String.class);
        } finally {
            session.rollback();
        }
    }

    private static Finding unusable(String result) {
        return Finding.warning(SUBJECT, "the selector " + DirectReceiver.NEVER_BACKED_OUT + " " + result
                + "; set directReceive=false, and use nonASFTimeout on ports that need throughput");
    }
}
