// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.InboundLog;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.ManagedQueue;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.PortDestination;
import io.github.backstop.ra.inbound.PortQueue;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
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
 * That also lets the port's own mover act first. A subscription fixes the selector of the usual receives, so on a topic
 * the sweep only comes first, on the managed queue. Shared by the sessions of one start of the port; thread safe.
 */
final class PoisonSweep {
    /** Between looks for messages that others have backed out. A look reads the whole queue. */
    private static final Duration WHEN_BUSY = Duration.ofMinutes(1);
    private static final Duration WHEN_IDLE = Duration.ofSeconds(1);
    /** The queue manager looks such a selector up in an index, unless something is added to it. */
    private static final Pattern INDEXED = Pattern.compile("\\s*JMS(Correlation|Message)ID\\s*=\\s*'[^']*'\\s*");

    /**
     * Where the sweep receives.
     *
     * @param selector  that its receives must apply too; null for none
     * @param threshold 0 if the client moves nothing, or the queue cannot be asked
     * @param byCount   whether the backout count can be selected on
     */
    private record Target(PortDestination queue, String selector, int threshold, boolean byCount) { }

    private final DeliveryLoop loop;
    /** Whether the usual receives leave out messages at the threshold. */
    private final boolean selects;
    private volatile Target target; // null on a topic until a delivery has failed
    /** Ids of messages in their last delivery before the threshold, which the port's mover may yet want. */
    private final List<String> inLastDelivery = new CopyOnWriteArrayList<>();
    private final AtomicLong lastLook;
    private final AtomicBoolean lookIsDue = new AtomicBoolean(true);

    /** Without rollbacks it does nothing. */
    PoisonSweep(DeliveryLoop loop, boolean rollsBack) {
        this.loop = loop;
        lastLook = new AtomicLong(loop.time().nanos());
        if (!rollsBack) {
            target = nothing();
        } else if (loop.source().destination() instanceof PortQueue queue) {
            try {
                target = examine(queue, loop.source().selector());
            } catch (MQException e) { // the check of the port's queues warns of it
                AdapterMessage.INQUIRY_FAILED.debug(loop.source().port(), queue.name(), MqFailure.of(e).text());
                target = nothing();
            }
        }
        selects = target != null && target.byCount();
    }

    private Target nothing() {
        return new Target(loop.source().destination(), loop.source().selector(), 0, false);
    }

    private Target examine(PortQueue queue, String selector) throws MQException {
        int threshold = queue.origin().rule(loop.source().connections()).threshold();
        return new Target(queue, selector, threshold, threshold > 0
                && (selector == null || !INDEXED.matcher(selector).matches())
                && accepts(queue, JmsLookup.below(threshold, selector)));
    }

    private boolean accepts(PortQueue queue, String selector) {
        try {
            open(queue, selector);
            return true;
        } catch (JMSException e) {
            AdapterMessage.PROVIDER_ERROR.debug(loop.source().port(), MqFailure.of(e).text());
            return false;
        }
    }

    private void open(PortQueue queue, String selector) throws JMSException {
        try (Session session = loop.connection().createSession()) {
            queue.consumer(session, selector).close();
        }
    }

    /** Call it after a failure. A subscriber may lack the authority, so ports that never fail do not ask. */
    synchronized void findSubscriptionQueue(PooledSession session) throws JMSException {
        if (target != null) {
            return;
        }
        session.consumer();
        try {
            PortQueue queue = ManagedQueue.of(loop, session);
            open(queue, null);
            target = examine(queue, null);
        } catch (JMSException | MQException e) {
            if (!loop.source().destination().isNonDurable()) { // no grant can name that queue
                InboundLog.MOVES_REPEATED.log(loop.source().port(), MqFailure.of(e).text());
            }
            target = nothing();
        }
    }

    /** Opens a consumer for a selector that {@link #selectorFor} or {@link #dueLook} has returned. */
    MessageConsumer consumer(Session session, String selector) throws JMSException {
        return target.queue().consumer(session, selector);
    }

    /** Returns the selector of the usual receives; null for every message. */
    String usualSelector() {
        return selects ? JmsLookup.below(target.threshold(), target.selector()) : loop.source().selector();
    }

    /** Returns the message's id if a failure would take it to the threshold. Pass that to {@link #delivered}. */
    Optional<String> delivering(Message message) throws JMSException {
        Target known = target;
        if (known != null
                && !new RequeueRule(known.threshold(), "").isPoison(message.getIntProperty("JMSXDeliveryCount"))) {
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
        // other sessions of a subscription may have taken the message, and undone moves whose ids are unknown
        if (!byId || (!selects && loop.settings().maximumSessions() > 1)) {
            lookSoon();
        }
        return byId && target.threshold() > 0 ? Optional.of(JmsLookup.selector(id, target.selector()))
                : Optional.empty();
    }

    /** Messages whose ids are unknown may have reached the threshold. */
    void lookSoon() {
        lookIsDue.set(true);
    }

    /** Returns the selector for all messages at the threshold, to one session, when it is time to look for them. */
    Optional<String> dueLook(boolean idle) {
        long last = lastLook.get();
        long now = loop.time().nanos();
        Target known = target;
        if (known == null || !known.byCount() || !(lookIsDue.getAndSet(false)
                || (now - last > (idle ? WHEN_IDLE : WHEN_BUSY).toNanos() && lastLook.compareAndSet(last, now)))) {
            return Optional.empty();
        }
        lastLook.set(now);
        return Optional.of(JmsLookup.both(JmsLookup.BACKOUT_COUNT + " >= " + known.threshold() + inLastDelivery.stream()
                .map(id -> " AND JMSMessageID <> '" + id + "'").limit(100).collect(Collectors.joining()),
                known.selector()));
    }
}
