// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Topic;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Limits a count by message id to the deliveries of one subscriber's copy. All copies of a publication have one id,
 * and no standard API tells an interceptor which bean of a class it serves.
 */
final class PublicationCounts {

    // A ThreadLocal would keep the application's classes loaded in the server's threads.
    private final Map<Thread, Calls> lastCalls = new WeakHashMap<>();

    private record Calls(WeakReference<Message> message, int count) { }

    /** Returns the number of this delivery, which is {@code countById} for a message from a queue. */
    int limit(Message message, int countById) {
        try {
            if (!(message.getJMSDestination() instanceof Topic)) {
                return countById;
            }
            return Math.min(countById, Math.max(message.getIntProperty("JMSXDeliveryCount"), callsInARow(message)));
        } catch (JMSException | RuntimeException unreadable) {
            return countById;
        }
    }

    /** OpenMQ's adapter and {@link InPlaceRedelivery} repeat a call on its thread, without the provider. */
    private synchronized int callsInARow(Message message) {
        Calls last = lastCalls.get(Thread.currentThread());
        int count = last != null && last.message().refersTo(message) ? last.count() + 1 : 1;
        lastCalls.put(Thread.currentThread(), new Calls(new WeakReference<>(message), count));
        return count;
    }
}
