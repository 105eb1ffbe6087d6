// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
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
import java.util.concurrent.atomic.AtomicInteger;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Uses the objects of one kept session as its message says, and answers with what it saw. */
public class KeptObjectsBean implements MessageListener {

    public static final String SENT = "KEPT.SENT";
    public static final String READ = "KEPT.READ";
    public static final String LEFT = "KEPT.LEFT";
    public static final String LATE = "KEPT.LATE";
    public static final String EXCLUSIVE = "KEPT.EXCLUSIVE";
    public static final String ANSWERS = "KEPT.ANSWERS";

    private static final AtomicInteger INSTANCES = new AtomicInteger();

    @Resource
    private MessageDrivenContext container;
    private Connection connection;
    private Session session;
    private MessageProducer producer;
    private MessageConsumer consumer;
    private int dropped;

    @PostConstruct
    void count() {
        INSTANCES.incrementAndGet();
    }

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
            case "instances" -> INSTANCES.toString();
            case "send" -> send();
            case "receive" -> receive();
            case "drop" -> drop(LEFT);
            case "drop-exclusive" -> drop(EXCLUSIVE);
            case "drop-durable" -> {
                session.createSharedDurableConsumer(session.createTopic("durable"), "dropped");
                yield "subscribed";
            }
            case "unsubscribe" -> {
                session.unsubscribe("dropped");
                yield "unsubscribed";
            }
            case "orphan" -> orphan();
            case "send-late" -> {
                LateEjb late = InitialContext.doLookup("java:module/LateEjb");
                late.open();
                late.sendOnKeptSession();
                late.sendOnNewSession();
                throw new IllegalArgumentException(Ending.PLANNED);
            }
            case "browse-late" -> browseAfterCommit(container.getUserTransaction());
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

    /** Without a selector of its own, IBM's client would give the consumer the last one's handle. */
    private String drop(String queue) throws JMSException {
        dropped++;
        session.createConsumer(session.createQueue(queue), "number = " + dropped);
        return send();
    }

    private static String orphan() throws NamingException {
        ConnectionFactory factory = InitialContext.doLookup("jms/untransacted");
        try {
            InitialContext.<CarelessEjb>doLookup("java:module/CarelessEjb").fail(factory);
            return "returned";
        } catch (EJBException planned) {
            factory.createContext().close();
            return "discarded";
        }
    }

    /** The pool has not heard of the commit yet, so it gives the new session the kept connection. */
    private String browseAfterCommit(UserTransaction transaction) throws Exception {
        ConnectionFactory factory = Pool.XA.kept();
        transaction.begin();
        send();
        new Callback(() -> { }, () -> {
            try (JMSContext context = factory.createContext()) {
                context.createBrowser(context.createQueue(READ));
            }
        }).register();
        transaction.commit();
        return "browsed";
    }

    private String subscribe(UserTransaction transaction) throws Exception {
        transaction.begin();
        try (MessageConsumer subscriber = session.createConsumer(session.createTopic("kept"));
                MessageProducer publisher = session.createProducer(session.createTopic("kept"))) {
            publisher.send(session.createTextMessage("published"));
            transaction.commit();
            transaction.begin();
            String text = subscriber.receive(60_000).getBody(String.class);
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
