// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets sessions receive for themselves while messages are waiting, because a finder supplies only one message per
 * round trip. A session returns to the finder when the queue is empty, a delivery fails or its turn ends. Thread safe.
 */
public final class Backlog implements Fetch {

    /** Gives the server its thread back, and lets the finder see messages that are due or failed elsewhere. */
    private static final Duration TURN = Duration.ofSeconds(1);
    /** Of the deliveries that suggest a backlog, one in so many risks an empty transaction to look for it. */
    private static final int PROBE_EVERY = 8;

    /** The start of a delivery that a finder supplied. */
    record Turn(long number, long startNanos) { }

    private final DeliveryLoop loop;
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong signs = new AtomicLong();
    private final PortConnection connection;
    private final QueueOrder order;
    private volatile long lastEndNanos;
    /** Direct receives since the last one that found nothing. */
    private final AtomicLong hits = new AtomicLong();
    private volatile boolean used;

    Backlog(DeliveryLoop loop, PortConnection connection) {
        this.loop = loop;
        lastEndNanos = loop.time().nanos();
        this.connection = connection;
        order = new QueueOrder(loop);
    }

    /** Returns whether sessions may pass messages that were backed out. Without a delay, one session keeps order. */
    public boolean isEnabled() {
        return loop.direct().isEnabled() && (loop.settings().maximumSessions() > 1 || loop.mode().delaysMessages());
    }

    /** Returns whether the latest direct receive found a message. */
    public boolean exists() {
        return hits.get() > 0;
    }

    /** Returns whether so many receives in a row have found a message that every session will get one. */
    public boolean isDeep() {
        return hits.get() > loop.settings().maximumSessions();
    }

    /** Returns whether sessions may have taken messages that the finder had marked. */
    boolean wasUsed() {
        return used;
    }

    Turn beginTurn() {
        return new Turn(turns.incrementAndGet(), loop.time().nanos());
    }

    /** Delivers waiting messages after the one that began the turn. Returns whether the session can be used again. */
    boolean drain(PooledSession session, Turn turn) throws JMSException {
        try {
            return !continues(turn) || !isLikely(turn) || !order.allowsDirectReceive() || receive(session, turn);
        } finally {
            lastEndNanos = loop.time().nanos();
        }
    }

    private boolean receive(PooledSession session, Turn turn) throws JMSException {
        PooledSession receiving = loop.units().isLocal() ? localTwin(session) : session;
        if (!loop.direct().open(receiving)) {
            return true;
        }
        DeliveryAttempt attempt;
        do {
            attempt = loop.attempt(receiving, this);
            if (!attempt.isSessionReusable()) {
                return false;
            }
        } while (attempt.gotMessage() && !attempt.needsFinder() && continues(turn)
                && (receiving == session || loop.units().isLocal()));
        session.lastDeliverySucceeded = receiving.lastDeliverySucceeded;
        return true;
    }

    private PooledSession localTwin(PooledSession session) {
        try {
            return ContextLoader.callAsAdapter(() -> connection.localTwin(session));
        } catch (JMSException e) { // a channel at MAXINST, say; a lost connection shows at the next call
            loop.units().localSessionRefused(MqFailure.of(e).text());
            return session;
        }
    }

    private boolean continues(Turn turn) {
        return loop.direct().isEnabled() && loop.time().nanos() - turn.startNanos() < TURN.toNanos()
                && loop.isAdmitting();
    }

    /** Deliveries overlap in a backlog. One session instead waits less for a message than it takes to deliver it. */
    private boolean isLikely(Turn turn) {
        boolean busy = loop.settings().maximumSessions() > 1 ? turns.get() != turn.number()
                : turn.startNanos() - lastEndNanos < loop.time().nanos() - turn.startNanos();
        return exists() || (busy && signs.incrementAndGet() % PROBE_EVERY == 0);
    }

    @Override
    public void run(PooledSession session, Bean bean) throws JMSException {
        Message message = next(session);
        if (message != null) {
            bean.deliver(message);
        }
    }

    /** Returns the next message of a batch, or null at once. */
    Message nextInOrder(PooledSession session) throws JMSException {
        return order.allowsDirectReceive() ? next(session) : null;
    }

    private Message next(PooledSession session) throws JMSException {
        used = true;
        Message message = loop.direct().open(session) ? loop.direct().receive(session) : null;
        if (message == null) {
            hits.set(0);
        } else {
            hits.incrementAndGet();
        }
        return message;
    }
}
