// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import io.github.backstop.runtime.PortHealth;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Reports work of a port that waits too long for a thread of the server. Servers apply a start timeout only once a
 * thread is free, so an exhausted pool is silent. One timer serves all work, and an idle port has none. Thread safe.
 */
public final class QueuedWork {
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

    /** One piece of work, from its scheduling until it runs or is rejected. */
    public final class Ticket {
        private final long since = time.nanos();

        private Ticket() { }

        public void served() {
            synchronized (QueuedWork.this) {
                waiting.remove(this);
                if (overdue) {
                    check();
                }
            }
        }
    }

    private final PortHealth health;
    private final Duration limit;
    private final PortTime time;
    // guarded by this
    private final Deque<Ticket> waiting = new ArrayDeque<>();
    private PortScheduler.Timer timer;
    private boolean overdue;

    public QueuedWork(PortHealth health, Duration startTimeout, PortTime time) {
        this.time = time;
        this.health = health;
        limit = startTimeout.compareTo(LONGEST_SILENCE) < 0 ? startTimeout : LONGEST_SILENCE;
    }

    public synchronized Ticket add() {
        Ticket ticket = new Ticket();
        waiting.add(ticket);
        if (timer == null && !overdue) {
            check();
        }
        return ticket;
    }

    /** The port no longer wants the work that is waiting. */
    public synchronized void clear() {
        waiting.clear();
        check();
    }

    private synchronized void check() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        long left = waiting.isEmpty() ? Long.MAX_VALUE : waiting.peek().since + limit.toNanos() - time.nanos();
        if (left <= 0) {
            health.workQueued(limit);
        } else if (overdue) {
            health.workRuns();
        }
        overdue = left <= 0;
        if (!overdue && !waiting.isEmpty()) {
            timer = time.schedule(Duration.ofNanos(left).plusMillis(1), this::check);
        }
    }
}
