// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.ra.inbound.MessageSource;
import io.github.backstop.ra.inbound.PooledSession;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Consumers that each session keeps open for redeliveries, one per backout count. A consumer for one id would cost an
 * open, a close and two inquiries each time. One for every count would also take messages that wait for the mover.
 */
final class RedeliveryConsumers {
    /** Limits a session's handles. */
    static final int HIGHEST_COUNT = 5;

    private final MessageSource source;
    /** A session closes its consumers itself. */
    private final Map<PooledSession, Map<Integer, MessageConsumer>> open =
            Collections.synchronizedMap(new WeakHashMap<>());

    RedeliveryConsumers(MessageSource source) {
        this.source = source;
    }

    /** Gets the first message with the same backout count as this one; null if there is none. */
    Message receiveLike(MessageReference message, PooledSession session) throws JMSException {
        Map<Integer, MessageConsumer> byCount = open.computeIfAbsent(session, any -> new HashMap<>());
        MessageConsumer consumer = byCount.get(message.backoutCount());
        if (consumer == null) {
            consumer = source.destination().consumer(session.jms(),
                    SharedMessageIds.withCount(message, source.selector()));
            byCount.put(message.backoutCount(), consumer);
        }
        return consumer.receiveNoWait();
    }
}
