// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.transaction.UserTransaction;
import java.util.Enumeration;
import javax.naming.NamingException;

/** Uses the objects of one kept session as its message says, and answers with what it saw. */
public class KeptObjectsBean implements MessageListener {

    public static final String SENT = "KEPT.SENT";
    public static final String READ = "KEPT.READ";
    public static final String LEFT = "KEPT.LEFT";
    public static final String ANSWERS = "KEPT.ANSWERS";

    @Resource
    private MessageDrivenContext container;
    private Connection connection;
    private Session session;
    private MessageProducer producer;
    private MessageConsumer consumer;

    static void leaveOpen() throws NamingException {
        JMSContext reading = Pool.UNSHARED.kept().createContext();
        reading.createConsumer(reading.createQueue(LEFT));
        JMSContext transacted = Pool.UNSHARED.kept().createContext(JMSContext.SESSION_TRANSACTED);
        transacted.createProducer().send(transacted.createQueue(LEFT), "uncommitted");
    }

    @Override
    public void onMessage(Message message) {
        try {
            if (session == null) {
                connection = Pool.XA.kept().createConnection();
                connection.start();
                session = connection.createSession();
            }
            String answer = message.getJMSRedelivered() ? "redelivered" : answer(message.getBody(String.class));
            try (JMSContext context = Pool.UNSHARED.kept().createContext()) {
                context.createProducer().send(context.createQueue(ANSWERS), answer);
            }
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }

    private String answer(String command) throws Exception {
        return switch (command) {
            case "open" -> "open";
            case "send" -> send();
            case "receive" -> receive();
            case "drop" -> {
                session.createConsumer(session.createQueue(LEFT));
                yield send();
            }
            case "subscribe" -> subscribe(container.getUserTransaction());
            case "browse" -> browse(container.getUserTransaction());
            case "close" -> {
                connection.close();
                yield "closed";
            }
            case "discard" -> {
                leaveOpen();
                throw new IllegalArgumentException(Ending.PLANNED);
            }
            default -> throw new IllegalArgumentException(command);
        };
    }

    private String send() throws JMSException {
        if (producer == null) {
            producer = session.createProducer(session.createQueue(SENT));
        }
        producer.send(session.createTextMessage("sent"));
        return "sent";
    }

    private String receive() throws JMSException {
        if (consumer == null) {
            consumer = session.createConsumer(session.createQueue(READ));
        }
        return consumer.receiveNoWait().getBody(String.class);
    }

    private String subscribe(UserTransaction transaction) throws Exception {
        transaction.begin();
        try (MessageConsumer subscriber = session.createConsumer(session.createTopic("kept"));
                MessageProducer publisher = session.createProducer(session.createTopic("kept"))) {
            publisher.send(session.createTextMessage("published"));
            transaction.commit();
            transaction.begin();
            String text = subscriber.receive().getBody(String.class);
            transaction.commit();
            return text;
        }
    }

    private String browse(UserTransaction transaction) throws Exception {
        int count = 0;
        try (QueueBrowser browser = session.createBrowser(session.createQueue(READ))) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); count++) {
                transaction.begin();
                messages.nextElement();
                send();
                transaction.commit();
            }
        }
        return count + " browsed";
    }
}
