// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import com.ibm.msg.client.jakarta.jms.JmsPropertyContext;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.ra.requeue.SourceQueue;
import jakarta.jms.JMSException;

/**
 * The queue that the queue manager keeps for a subscription, opened by its name. A subscriber has no authority for
 * that unless an administrator grants it.
 */
public final class ManagedQueue implements AutoCloseable {

    /** All that a move needs, so that a refusal comes now and does not stop the port later. */
    private static final int OPEN = CMQC.MQOO_INPUT_SHARED | CMQC.MQOO_INQUIRE | CMQC.MQOO_SAVE_ALL_CONTEXT;

    private final SearchedQueue searched;

    private ManagedQueue(SearchedQueue searched) {
        this.searched = searched;
    }

    /** Opens the queue on which a get of the session has failed. */
    static ManagedQueue open(DeliveryLoop loop, PortTopic topic, PooledSession session)
            throws JMSException, MQException {
        MessageSource source = loop.source();
        PortQueue queue = of(loop, session);
        SearchedQueue searched = new SearchedQueue(queue,
                Requeue.ofSubscription(loop.activation, source.connections(), source.port(), source.bean(),
                        topic.subscription().topic(), queue.origin(), loop.type.keepsUnmovableMessages()), null);
        searched.requeue().connectedTo(loop.connection());
        DescriptorBrowser.open(source, searched, OPEN).close();
        return new ManagedQueue(searched);
    }

    /** Returns the queue behind the session's subscription, without opening it. */
    public static PortQueue of(DeliveryLoop loop, PooledSession session) throws JMSException {
        return behind(loop.source(), loop.type.loadsSessions() ? loop.connection() : session.consumerIfOpen());
    }

    /** Returns the queue behind the connection consumer's subscription, after asking for its BOTHRESH. */
    static PortQueue inquired(DeliveryLoop loop) throws JMSException, MQException {
        PortQueue queue = behind(loop.source(), loop.connection());
        queue.origin().rule(loop.source().connections().member(MqConnections.queueManagerId(loop.connection())));
        return queue;
    }

    private static PortQueue behind(MessageSource source, Object subscriber) throws JMSException {
        String name = name(subscriber);
        return PortQueue.named(name, new SourceQueue(source.port(), source.connections().queueManager(), name));
    }

    /** The client records the name on a consumer, and for a connection consumer on its connection. */
    private static String name(Object subscriber) throws JMSException {
        String name = subscriber instanceof JmsPropertyContext properties
                ? properties.getStringProperty(WMQConstants.XMSC_SUBSCRIBER_Q_NAME) : null;
        if (name == null || name.isBlank()) {
            throw new JMSException("IBM's client does not name it");
        }
        return name.strip();
    }

    SearchedQueue searched() {
        return searched;
    }

    @Override
    public void close() {
        searched.requeue().close();
    }
}
