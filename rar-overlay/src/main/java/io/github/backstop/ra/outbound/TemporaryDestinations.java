// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static io.github.backstop.ra.config.DestinationBean.unwrap;

import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The temporary queues and topics of an application's connection. They live until it closes, whichever pooled
 * connections its sessions use meanwhile.
 */
final class TemporaryDestinations {
    private final Map<String, TemporaryQueue> queues = new ConcurrentHashMap<>();
    private final Map<String, TemporaryTopic> topics = new ConcurrentHashMap<>();
    private final Set<Owner> owners = ConcurrentHashMap.newKeySet();

    /** Keeps the creating connection open, unless it is lost or the queue manager is waiting for it to close. */
    private record Owner(TemporaryDestinations destinations, ClientConnection client) implements ExceptionListener {
        @Override
        public void onException(JMSException cause) {
            release();
        }

        void release() {
            destinations.owners.remove(this);
            client.release(this);
        }
    }

    TemporaryQueue createQueue(Lease lease) throws JMSException {
        TemporaryQueue queue = retain(lease).createTemporaryQueue();
        queues.put(queue.getQueueName(), queue);
        return queue;
    }

    TemporaryTopic createTopic(Lease lease) throws JMSException {
        TemporaryTopic topic = retain(lease).createTemporaryTopic();
        topics.put(topic.getTopicName(), topic);
        return topic;
    }

    private Session retain(Lease lease) throws JMSException {
        Owner owner = new Owner(this, lease.physical().client());
        if (!owners.contains(owner) && owner.client().retain(owner)) {
            owners.add(owner);
        }
        return lease.session();
    }

    /** Opens a consumer or browser. The client refuses another connection's temporary destination, but not its name. */
    <T> T open(Session session, Destination destination, Opener<T> opener) throws JMSException {
        try {
            return opener.open(unwrap(destination));
        } catch (JMSException e) {
            if (destination instanceof TemporaryQueue queue && queues.containsKey(queue.getQueueName())) {
                return opener.open(session.createQueue(queue.getQueueName()));
            }
            if (destination instanceof TemporaryTopic topic && topics.containsKey(topic.getTopicName())) {
                return opener.open(session.createTopic(topic.getTopicName()));
            }
            throw e;
        }
    }

    void deleteAll() {
        queues.values().forEach(queue -> Quietly.close(queue::delete));
        topics.values().forEach(topic -> Quietly.close(topic::delete));
        queues.clear();
        topics.clear();
        owners.forEach(Owner::release);
    }

    /** Opens a destination for reading. */
    @FunctionalInterface
    interface Opener<T> {
        T open(Destination destination) throws JMSException;
    }
}
