// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.nonasf;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.PortQueue;
import io.github.backstop.ra.log.AdapterMessage;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.QueueInquiry;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Gives each move by IBM's client a transaction of its own. The client moves a message at BOTHRESH during a receive and
 * then returns the next one, whose failure would undo the move; a run of poison messages would be moved again at every
 * delivery. So the usual receives leave out messages at the threshold, and receives that select nothing else take them.
 * That also lets the port's own mover act first. Shared by the sessions of one start of the port; thread safe.
 */
final class PoisonSweep {
    /** Between looks for messages that others have backed out. A look reads the whole queue. */
    private static final Duration WHEN_BUSY = Duration.ofMinutes(1);
    private static final Duration WHEN_IDLE = Duration.ofSeconds(1);
    /** The queue manager looks such a selector up in an index, unless something is added to it. */
    private static final Pattern INDEXED = Pattern.compile("\\s*JMS(Correlation|Message)ID\\s*=\\s*'[^']*'\\s*");

    private final DeliveryLoop loop;
    private final int threshold; // 0 if the client moves nothing, or the queue cannot be asked
    private final boolean selects;
    /** Ids of messages in their last delivery before the threshold, which the port's mover may yet want. */
    private final List<String> inLastDelivery = new CopyOnWriteArrayList<>();
    private final AtomicLong lastLook = new AtomicLong(System.nanoTime());
    private final AtomicBoolean lookIsDue = new AtomicBoolean(true);

    private PoisonSweep(DeliveryLoop loop, int threshold) {
        this.loop = loop;
        this.threshold = threshold;
        String selector = loop.source().selector();
        selects = threshold > 0 && (selector == null || !INDEXED.matcher(selector).matches()) && acceptsSelector();
    }

    /** Without rollbacks, or on a topic, whose subscription fixes the selector, it does nothing. */
    static PoisonSweep of(DeliveryLoop loop, boolean rollsBack) {
        return new PoisonSweep(loop, rollsBack && loop.source().destination() instanceof PortQueue ? inquire(loop) : 0);
    }

    private static int inquire(DeliveryLoop loop) {
        PortQueue queue = loop.source().queue();
        try {
            MQQueueManager manager = queue.origin().connect(loop.source().connections());
            try {
                return QueueInquiry.rule(manager, queue.name()).threshold();
            } finally {
                manager.disconnect();
            }
        } catch (MQException e) { // the check of the port's queues warns of it
            AdapterMessage.INQUIRY_FAILED.debug(loop.source().port(), queue.name(), MqFailure.of(e).text());
            return 0;
        }
    }

    private boolean acceptsSelector() {
        try (Session session = loop.connection().createSession()) {
            loop.source().destination().consumer(session, belowThreshold()).close();
            return true;
        } catch (JMSException e) {
            AdapterMessage.PROVIDER_ERROR.debug(loop.source().port(), MqFailure.of(e).text());
            return false;
        }
    }

    /** A queue manager that takes the field for an unknown property selects every message, not none. */
    private String belowThreshold() {
        return JmsLookup.both("(%1$s IS NULL OR %1$s < ".formatted(JmsLookup.BACKOUT_COUNT) + threshold + ")",
                loop.source().selector());
    }

    /** Returns the selector of the usual receives; null for every message. */
    String usualSelector() {
        return selects ? belowThreshold() : loop.source().selector();
    }

    /** Returns the message's id if a failure would take it to the threshold. Pass that to {@link #delivered}. */
    Optional<String> delivering(Message message) throws JMSException {
        if (threshold == 0 || message.getIntProperty("JMSXDeliveryCount") < threshold) {
            return Optional.empty();
        }
        Optional<String> id = Optional.ofNullable(message.getJMSMessageID());
        id.ifPresent(inLastDelivery::add);
        return id;
    }

    void delivered(String id) {
        inLastDelivery.remove(id);
    }

    /** Returns the selector that takes this message, which has failed, without reading the whole queue. */
    Optional<String> selectorFor(String id, boolean byId) {
        if (!byId) {
            lookSoon();
        }
        return byId ? Optional.of(JmsLookup.selector(id, loop.source().selector())) : Optional.empty();
    }

    /** Messages whose ids are unknown may have reached the threshold. */
    void lookSoon() {
        lookIsDue.set(true);
    }

    /** Returns the selector for all messages at the threshold, to one session, when it is time to look for them. */
    Optional<String> dueLook(boolean idle) {
        long last = lastLook.get();
        long now = System.nanoTime();
        if (!selects || !(lookIsDue.getAndSet(false)
                || (now - last > (idle ? WHEN_IDLE : WHEN_BUSY).toNanos() && lastLook.compareAndSet(last, now)))) {
            return Optional.empty();
        }
        lastLook.set(now);
        return Optional.of(JmsLookup.both(JmsLookup.BACKOUT_COUNT + " >= " + threshold + inLastDelivery.stream()
                .map(id -> " AND JMSMessageID <> '" + id + "'").limit(100).collect(Collectors.joining()),
                loop.source().selector()));
    }
}
