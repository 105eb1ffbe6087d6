// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Clock;
import java.util.Map;

/**
 * Sends by the provider's connection factory, on a connection of the server's pool for each message: that is how it
 * comes into the transaction of the calling thread.
 */
public final class RequeueConnection {
    private final LimitedFactory factory;
    private final AnsweredSend sending;
    private final CopySender sender;

    public RequeueConnection(ConnectionFactory factory, AnsweredSend sending, MessageCopy copy, Clock clock) {
        this(new LimitedFactory(factory), sending, copy, clock);
    }

    private RequeueConnection(LimitedFactory factory, AnsweredSend sending, MessageCopy copy, Clock clock) {
        this.factory = factory;
        this.sending = sending;
        sender = new CopySender(sending, copy, clock);
    }

    /** For Backstop's own use: shares the limit on refused logins with the factory's other users. */
    public static RequeueConnection through(LimitedFactory factory, AnsweredSend sending, MessageCopy copy,
                                            Clock clock) {
        return new RequeueConnection(factory, sending, copy, clock);
    }

    /** Whose client does the work. */
    public Class<?> factoryClass() {
        return factory.type();
    }

    /** The provider cannot be reached, or its pool is exhausted: no reason to give up the message. */
    public static final class NotConnectedException extends JMSException {
        private static final long serialVersionUID = 1L;

        NotConnectedException(Exception cause) {
            super(String.valueOf(cause));
            initCause(cause);
        }
    }

    /**
     * Puts a copy of the message on the queue.
     *
     * @param more properties that it gets besides its own
     * @throws NotConnectedException if there is no connection
     * @throws JMSException if it is refused
     */
    void put(Message message, String queue, Map<String, Object> more) throws JMSException {
        inSession((connection, session) -> {
            String copy = sender.send(session, message, queue, more);
            sending.sent(session);
            return copy;
        });
    }

    AnsweredSend sending() {
        return sending;
    }

    interface Work<T> {
        T in(Connection connection, Session session) throws JMSException;
    }

    /** @throws NotConnectedException if there is no connection */
    <T> T inSession(Work<T> work) throws JMSException {
        LimitedFactory.Opened opened;
        try {
            opened = factory.open();
        } catch (JMSException | RuntimeException e) {
            throw new NotConnectedException(e);
        }
        try {
            return work.in(opened.connection(), opened.session());
        } finally {
            close(opened.connection());
        }
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (JMSException | RuntimeException e) {
            // what was sent counts; the pool throws a broken connection away
        }
    }
}
