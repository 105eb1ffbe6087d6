// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.naming.NamingException;

/** Sends each text from a callback of its transaction, through a reference that the server maps to a user. */
public class MappedUserBean implements MessageListener {

    public static final String INSIDE = "SENT.INSIDE";
    public static final String LATE = "SENT.LATE";

    @Resource(name = "mapped")
    private ConnectionFactory factory;
    private JMSContext kept;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            if (kept == null) {
                kept = factory.createContext();
            }
            Sending sending = text.startsWith("kept") ? queue -> send(kept, queue, text) : queue -> {
                try (JMSContext fresh = factory.createContext()) {
                    send(fresh, queue, text);
                }
            };
            if (text.endsWith("also inside")) {
                sending.to(INSIDE);
            }
            Runnable late = () -> sending.to(LATE);
            (text.contains("before") ? new Callback(late, () -> { }) : new Callback(() -> { }, late)).register();
        } catch (JMSException | NamingException e) {
            throw new EJBException(e);
        }
    }

    private static void send(JMSContext context, String queue, String text) {
        context.createProducer().send(context.createQueue(queue), text);
    }

    private interface Sending {
        void to(String queue);
    }
}
