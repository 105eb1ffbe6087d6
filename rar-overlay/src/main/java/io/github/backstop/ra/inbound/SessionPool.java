// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import jakarta.jms.JMSException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The sessions of a delivery loop. Finders wait here for a free one, and get an exception when the pool closes.
 *
 * <p>The connection may be closed only after its last user has left, whoever that is. So the pool counts the sessions
 * that are out, the finder threads, and one more for whoever closes the loop.
 */
final class SessionPool {
    // guarded by this, as is everything here
    private final Deque<PooledSession> idle = new ArrayDeque<>();
    private final BooleanSupplier gate;
    private int out = 1;
    private int room; // for sessions that are not open
    private boolean opening; // one at a time, so that a burst opens no more than it needs
    private boolean closed;

    /** @param gate whether the port lets messages in */
    SessionPool(BooleanSupplier gate) {
        this.gate = gate;
    }

    synchronized void add(PooledSession session) {
        idle.addLast(session);
        notifyAll();
    }

    /** Lets so many more sessions be opened. */
    synchronized void addRoom(int sessions) {
        room += sessions;
        notifyAll();
    }

    /** Returns the room that there was. */
    synchronized int removeRoom() {
        int removed = room;
        room = 0;
        return removed;
    }

    /**
     * Returns a free session, or nothing if the caller is to open one and then call {@link #endOpening}. Either way one
     * more is out.
     */
    synchronized Optional<PooledSession> take() throws JMSException {
        awaitIdle();
        out++;
        if (idle.isEmpty()) {
            room--;
            opening = true;
        }
        // the one used last, so that the others stay cold
        return Optional.ofNullable(idle.pollLast());
    }

    /** Lets the next session be opened. */
    synchronized void endOpening() {
        opening = false;
        notifyAll();
    }

    synchronized int free() {
        return idle.size();
    }

    /** Takes a free session that passes the test, if there is one. Never waits. */
    synchronized Optional<PooledSession> takeIdle(Predicate<PooledSession> test) {
        Optional<PooledSession> found = closed ? Optional.empty() : idle.stream().filter(test).findFirst();
        if (found.isPresent()) {
            idle.remove(found.get());
            out++;
        }
        return found;
    }

    /**
     * Waits until a session is free or may be opened, and the port lets messages in.
     *
     * @throws JMSException if the pool closes instead
     */
    synchronized void awaitIdle() throws JMSException {
        while (!closed && ((idle.isEmpty() && (room == 0 || opening)) || !gate.getAsBoolean())) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new JMSException("interrupted while waiting for a session");
            }
        }
        if (closed) {
            throw new JMSException("the listener port is stopping");
        }
    }

    /**
     * A session that was handed out is free again.
     *
     * @return whether the pool is closed and this was the last one out
     */
    synchronized boolean giveBack(PooledSession session) {
        idle.addLast(session);
        return left();
    }

    /** As {@link #giveBack}, for a discarded session or another user. */
    synchronized boolean drop() {
        return left();
    }

    private boolean left() {
        out--;
        notifyAll();
        return closed && out == 0;
    }

    /** Hands out no more sessions. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Counts one more user, who leaves with {@link #drop}. */
    synchronized void retain() {
        out++;
    }
}
