// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.ejb.EJBException;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.util.Objects;
import javax.naming.NamingException;

/** A session with its producer, or a context. It opens at its first use, unless it was opened before. */
public final class Sender implements AutoCloseable {

    public static final String REPLIES = "REPLIES";
    public static final String TOKENS = "TOKENS";

    private final Pool pool;
    private final boolean simplified;
    private JMSContext context;
    private Connection connection;
    private Session session;
    private MessageProducer producer;
    private MessageConsumer consumer;
    private JMSConsumer contextConsumer;

    private Sender(Pool pool, boolean simplified) {
        this.pool = pool;
        this.simplified = simplified;
    }

    static Sender ofSession(Pool pool) {
        return new Sender(pool, false);
    }

    static Sender ofContext(Pool pool) {
        return new Sender(pool, true);
    }

    void open() throws JMSException, NamingException {
        open(pool.kept());
    }

    synchronized void open(ConnectionFactory factory) throws JMSException {
        if (context != null || producer != null) {
            return;
        }
        if (simplified) {
            context = factory.createContext();
            return;
        }
        connection = factory.createConnection();
        session = connection.createSession();
        producer = session.createProducer(session.createQueue(REPLIES));
    }

    void send(String text) throws JMSException, NamingException {
        open();
        if (simplified) {
            send(context, text);
        } else {
            producer.send(session.createTextMessage(text));
        }
    }

    /** The consumer stays open. */
    void takeToken() throws JMSException, NamingException {
        open();
        if (simplified && contextConsumer == null) {
            contextConsumer = context.createConsumer(context.createQueue(TOKENS));
        } else if (!simplified && consumer == null) {
            consumer = session.createConsumer(session.createQueue(TOKENS));
            connection.start();
        }
        Objects.requireNonNull(simplified ? contextConsumer.receiveNoWait() : consumer.receiveNoWait(), "no token");
    }

    /** The browser closes with the session. */
    void browseToken() throws JMSException, NamingException {
        open();
        QueueBrowser browser = simplified ? context.createBrowser(context.createQueue(TOKENS))
                : session.createBrowser(session.createQueue(TOKENS));
        Objects.requireNonNull(browser.getEnumeration().nextElement(), "no token");
    }

    static void send(JMSContext through, String text) {
        through.createProducer().send(through.createQueue(REPLIES), text);
    }

    @Override
    public void close() {
        try {
            if (context != null) {
                context.close();
            }
            if (connection != null) {
                connection.close();
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
