// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import com.ibm.mq.jakarta.jms.MQDestination;
import io.github.backstop.runtime.PortTime;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Producers for queues that are sent to without a handle. A bean expects createProducer to throw if the queue is
 * missing or forbidden, so the queue is opened once, unless it has just taken a message. Thread safe.
 */
public final class VerifiedQueues {
    /** The options decide which authorities a put needs. */
    private record Key(String uri, Map<String, Object> options) { }

    /** When each queue last took a message, the oldest first. Guarded by this. */
    private final Map<Key, Long> accepted = new LinkedHashMap<>();
    private final PortTime time;

    VerifiedQueues(PortTime time) {
        this.time = time;
    }

    /** Returns an anonymous producer of the session, for sends to this queue. */
    ClientProducer producer(Session session, MQDestination queue, ProducerCache producers) throws JMSException {
        Key key = new Key(queue.toString(), new HashMap<>(queue));
        if (!isRecent(key) || queue instanceof TemporaryQueue) { // the bean itself may have deleted that
            session.createProducer(queue).close();
        }
        ClientProducer anonymous = producers.borrow(session, null);
        return new ClientProducer() {
            @Override
            public void use(Use use) throws JMSException {
                try {
                    anonymous.use(use);
                } catch (JMSException e) {
                    forget(key);
                    throw e;
                }
                remember(key);
            }

            @Override
            public void close() throws JMSException {
                anonymous.close();
            }
        };
    }

    /** A requester that gives up deletes its reply queue, so the knowledge lasts no longer than a kept handle. */
    private synchronized boolean isRecent(Key key) {
        long now = time.nanos();
        Iterator<Long> times = accepted.values().iterator();
        while (times.hasNext() && now - times.next() > Lender.KEEPS_QUEUES.toNanos()) {
            times.remove();
        }
        return accepted.containsKey(key);
    }

    private synchronized void remember(Key key) {
        accepted.remove(key);
        accepted.put(key, time.nanos());
    }

    private synchronized void forget(Key key) {
        accepted.remove(key);
    }
}
