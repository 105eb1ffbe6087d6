// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb.app;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;

/** The message-driven bean. It does what the message's {@code action} property says. */
public class MeteredBean implements MessageListener {

    /** What the bean does besides counting. */
    public enum Action { NOTHING, THROW, ROLL_BACK, REPLY, REPLY_WITH_PRODUCER, REPLY_WITH_CACHE }

    @Resource
    private MessageDrivenContext container;

    @Resource(lookup = "jms/replies")
    private ConnectionFactory replies;

    @Resource(lookup = "jms/caching")
    private ConnectionFactory caching;

    @Override
    public void onMessage(Message message) {
        try {
            Action action = Action.valueOf(message.getStringProperty("action"));
            if (action == Action.THROW) {
                throw new IllegalArgumentException("poison");
            } else if (action == Action.ROLL_BACK) {
                container.setRollbackOnly();
            } else if (action == Action.REPLY) {
                reply();
            } else if (action == Action.REPLY_WITH_PRODUCER) {
                replyWithProducer(replies);
            } else if (action == Action.REPLY_WITH_CACHE) {
                replyWithProducer(caching);
            }
            Meter.current().count(message);
        } catch (JMSException | InterruptedException e) {
            Meter.current().fail(e);
            throw new EJBException(e);
        }
    }

    private void reply() {
        try (JMSContext context = replies.createContext()) {
            context.createProducer().send(context.createQueue("REPLIES"), "done");
        }
    }

    private static void replyWithProducer(ConnectionFactory factory) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            session.createProducer(session.createQueue("REPLIES")).send(session.createTextMessage("done"));
        }
    }
}
