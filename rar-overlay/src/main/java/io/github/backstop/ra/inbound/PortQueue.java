// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;

/**
 * A queue of the queue manager, or an alias of one.
 *
 * @param name   as configured
 * @param origin what is known of it
 */
public record PortQueue(String name, Queue queue, SourceQueue origin) implements PortDestination {
    /** @throws JMSException if it is no name */
    public static PortQueue named(String name, SourceQueue origin) throws JMSException {
        return new PortQueue(name, MqConnections.queue(name), origin);
    }

    @Override
    public ConnectionConsumer connectionConsumer(Connection connection, String selector, ServerSessionPool pool)
            throws JMSException {
        return connection.createConnectionConsumer(queue, selector, pool, 1);
    }

    @Override
    public MessageConsumer consumer(Session session, String selector) throws JMSException {
        return session.createConsumer(queue, selector);
    }

    /**
     * Asks for a message that does not exist: a consumer can be opened where gets are inhibited (2016), and the port
     * would look started with nothing to come (C21).
     *
     * <p>The trap: only before there is a connection consumer; its thread waits in a session's start, and the client
     * waits for that thread whenever another consumer of the connection closes.
     */
    @Override
    public QueueAccess probe(PooledSession session) throws JMSException {
        try (MessageConsumer nobody = session.jms().createConsumer(queue, JmsLookup.NO_MESSAGE)) {
            boolean byId = !failsWith(CMQC.MQRC_MSG_ID_ERROR, () -> session.outsideDelivery(nobody::receiveNoWait));
            boolean exclusive = failsWith(CMQC.MQRC_OBJECT_IN_USE, () -> {
                // With the same selector, the client would use the first consumer's handle.
                session.jms().createConsumer(queue, JmsLookup.both(JmsLookup.NO_MESSAGE, "JMSPriority > 9")).close();
                return null;
            });
            if (!exclusive) {
                origin.foundShared();
            }
            return new QueueAccess(name, exclusive, byId);
        }
    }

    private static boolean failsWith(int reason, ContextLoader.JmsCall<?> call) throws JMSException {
        try {
            call.call();
            return false;
        } catch (JMSException e) {
            if (MqFailure.of(e).reason() != reason) {
                throw e;
            }
            return true;
        }
    }

    @Override
    public String toString() {
        return "queue:///" + name; // the client's own text lists every property that the port sets
    }
}
