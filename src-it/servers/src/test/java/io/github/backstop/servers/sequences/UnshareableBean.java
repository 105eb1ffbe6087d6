// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.UserTransaction;

/** Sends each text in a transaction of its own and again after it, through references that share no connection. */
public class UnshareableBean implements MessageListener {

    public static final String INSIDE = "UNSHAREABLE.INSIDE";
    public static final String AFTER = "UNSHAREABLE.AFTER";
    /** More than a pool has connections. */
    public static final int OFTEN = 40;

    @Resource(name = "xa", lookup = "jms/unshared", shareable = false)
    private ConnectionFactory withXa;
    @Resource(name = "local", lookup = "jms/local", shareable = false)
    private ConnectionFactory withoutXa;
    @Resource
    private MessageDrivenContext container;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            ConnectionFactory factory = text.startsWith("XA") ? withXa : withoutXa;
            UserTransaction transaction = container.getUserTransaction();
            transaction.begin();
            send(factory, INSIDE, text);
            new Callback(() -> { }, () -> {
                for (int i = 0; i < (text.contains("often") ? OFTEN : 1); i++) {
                    send(factory, AFTER, text);
                }
            }).register();
            if (text.contains("rollback")) {
                transaction.rollback();
            } else {
                transaction.commit();
            }
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }

    private static void send(ConnectionFactory factory, String queue, String text) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue(queue), text);
        }
    }
}
