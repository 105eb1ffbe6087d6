// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import com.ibm.mq.jakarta.jms.MQDestination;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the most recently closed producers of a pooled connection or a port's session open, because opening and closing
 * one takes three round trips. Guarded by its owner's lock. The producers end with their sessions.
 */
public final class ProducerCache {

    private final int size;
    private final Deque<Entry> idle = new ArrayDeque<>();

    public ProducerCache(int size) {
        this.size = size;
    }

    /** The destination is one of the client's, or null for an anonymous producer. */
    public ClientProducer borrow(Session session, Destination destination) throws JMSException {
        Map<String, Object> properties = properties(destination);
        for (Entry entry : idle) {
            if (entry.fits(session, destination, properties)) {
                idle.remove(entry);
                return entry;
            }
        }
        return new Entry(session, destination, properties);
    }

    /** Returns the name and options of a destination, or nothing if its producer must not be kept. */
    private Map<String, Object> properties(Destination destination) {
        boolean temporary = destination instanceof TemporaryQueue || destination instanceof TemporaryTopic;
        return size > 0 && !temporary && destination instanceof MQDestination named ? new HashMap<>(named) : Map.of();
    }

    boolean isEmpty() {
        return idle.isEmpty();
    }

    void clear() {
        idle.forEach(entry -> closeQuietly(entry.producer));
        idle.clear();
    }

    /** The queue manager closes what is left with the connection. */
    static void closeQuietly(AutoCloseable producer) {
        try {
            ContextLoader.callAsAdapter(() -> {
                producer.close();
                return null;
            });
        } catch (Exception e) {
            AdapterMessage.CLOSE_FAILED.debug("-", "a producer", MqFailure.of(e).text());
        }
    }

    /** A producer of the client. Closing it returns it to the cache. */
    private final class Entry implements ClientProducer {
        private final Session session;
        private final Destination destination;
        private final Map<String, Object> openedWith;
        private MessageProducer producer;
        private boolean failed;

        private Entry(Session session, Destination destination, Map<String, Object> openedWith) throws JMSException {
            this.session = session;
            this.destination = destination;
            this.openedWith = openedWith;
            producer = session.createProducer(destination);
        }

        /** The first user may have changed its destination object since. */
        @SuppressWarnings("ReferenceEquality") // the client's sessions compare as maps of their properties
        private boolean fits(Session wanted, Destination to, Map<String, Object> properties) {
            return session == wanted && openedWith.equals(properties) && destination.equals(to)
                    && openedWith.equals(properties(destination));
        }

        /** A put on a stale handle did nothing, so it is repeated once on a new one. */
        @Override
        public void use(Use use) throws JMSException {
            try {
                use.run(producer);
            } catch (JMSException e) {
                failed = true;
                if (destination == null || !MqFailure.of(e).isStaleHandle()) {
                    throw e;
                }
                MessageProducer stale = producer;
                producer = session.createProducer(destination);
                closeQuietly(stale);
                use.run(producer);
                failed = false;
            }
        }

        @Override
        public void close() throws JMSException {
            if (failed || openedWith.isEmpty()) {
                producer.close();
                return;
            }
            idle.addFirst(this);
            if (idle.size() > size) {
                idle.removeLast().producer.close();
            }
        }
    }
}
