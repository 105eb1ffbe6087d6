// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets sessions receive for themselves while messages are waiting, because a finder supplies only one message per
 * round trip. A session returns to the finder when the queue is empty, a delivery fails or its turn ends. Thread safe.
 */
public final class Backlog implements Fetch {

    /** Gives the server its thread back, and lets the finder see messages that are due or failed elsewhere. */
    private static final Duration TURN = Duration.ofSeconds(1);
    /** Of the deliveries that overlap another, one in so many risks an empty transaction to look for a backlog. */
    private static final int PROBE_EVERY = 8;

    /** The start of a delivery that a finder supplied. */
    record Turn(long number, long endNanos) { }

    private final DeliveryLoop loop;
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong overlaps = new AtomicLong();
    private volatile boolean exists;
    private volatile boolean used;

    Backlog(DeliveryLoop loop) {
        this.loop = loop;
    }

    /** One session promises the order of the queue, and so must not pass a message that was backed out. */
    public boolean isEnabled() {
        return loop.direct().isEnabled() && loop.settings().maximumSessions() > 1;
    }

    /** Returns whether the latest direct receive found a message. */
    public boolean exists() {
        return exists;
    }

    /** Returns whether sessions may have taken messages that the finder had marked. */
    boolean wasUsed() {
        return used;
    }

    Turn beginTurn() {
        return new Turn(turns.incrementAndGet(), System.nanoTime() + TURN.toNanos());
    }

    /** Delivers waiting messages after the one that began the turn. Returns whether the session can be used again. */
    boolean drain(PooledSession session, Turn turn) throws JMSException {
        if (!continues(turn) || !isLikely(turn) || !loop.direct().open(session)) {
            return true;
        }
        PooledSession transacted = session.transacted();
        MessageListener listener = transacted.jms().getMessageListener();
        transacted.jms().setMessageListener(null); // the client refuses a receive beside one (JMSCC0033)
        DeliveryAttempt attempt;
        do {
            attempt = loop.attempt(transacted, this);
            if (!attempt.isSessionReusable()) {
                return false;
            }
        } while (attempt.gotMessage() && !attempt.needsFinder() && continues(turn));
        session.lastDeliverySucceeded = transacted.lastDeliverySucceeded;
        transacted.jms().setMessageListener(listener);
        return true;
    }

    private boolean continues(Turn turn) {
        return isEnabled() && System.nanoTime() - turn.endNanos() < 0 && loop.isAdmitting();
    }

    private boolean isLikely(Turn turn) {
        return exists || (turns.get() != turn.number() && overlaps.incrementAndGet() % PROBE_EVERY == 0);
    }

    @Override
    public void run(PooledSession session, Bean bean) throws JMSException {
        used = true;
        Message message = loop.direct().open(session) ? loop.direct().receive(session) : null;
        exists = message != null;
        if (message != null) {
            bean.deliver(message);
        }
    }
}
