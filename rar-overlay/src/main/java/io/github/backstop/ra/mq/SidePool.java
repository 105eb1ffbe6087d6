// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.PortScheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Lends connections of one kind to the ports that connect alike. A connection closes when it has been idle for a
 * moment, except the last one of several running ports: it costs each of them a fraction, saves their logins, and is
 * there when the channel is full. Thread safe.
 */
final class SidePool<C> {

    static final Duration IDLE = Duration.ofSeconds(5);
    /** Calls that hang must not hold up everybody else, so after this time a borrower exceeds the limit. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Connections with equal keys can stand in for each other. */
    record Key(ConnectionSettings settings, String queueManagerId) { }

    interface Opener<C, E extends Exception> {
        C open() throws E;
    }

    private record Idle<C>(C connection, long sinceNanos) { }

    /** One use of a connection. End it with {@link #giveBack} or {@link #discard}. */
    final class Lease {
        private final Group group;
        private C connection;
        private boolean reused;
        private boolean longIdle;

        private Lease(Group group) {
            this.group = group;
        }

        C connection() {
            return connection;
        }

        /** Returns whether the connection was idle before, so that it may have broken unnoticed. */
        boolean isReused() {
            return reused;
        }

        /** Returns whether it was idle for longer than {@link #IDLE}, as only the last of several ports' can be. */
        boolean wasLongIdle() {
            return longIdle;
        }

        void giveBack() {
            if (!end(this, true)) {
                closer.accept(connection);
            }
        }

        void discard() {
            end(this, false);
            closer.accept(connection);
        }
    }

    /** The connections of one key. A group that has left the map takes none back. */
    private final class Group {
        final Key key;
        final Deque<Idle<C>> idle = new ArrayDeque<>();
        int lent;
        PortScheduler.Timer sweep; // null unless one is planned

        Group(Key key) {
            this.key = key;
        }
    }

    private final int limit;
    private final Consumer<C> closer;
    // guarded by this, as are the groups
    private final Map<Key, Group> groups = new HashMap<>();
    private final Map<Key, Integer> ports = new HashMap<>();

    /** @param closer never throws, but may block */
    SidePool(int limit, Consumer<C> closer) {
        this.limit = limit;
        this.closer = closer;
    }

    /** Waits for a connection if the limit is reached, or if the channel is full while others are in use. */
    <E extends Exception> Lease borrow(Key key, Opener<C, E> opener) throws E {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        int allowed = limit;
        while (true) {
            Lease lease = reserve(key, allowed, deadline);
            try {
                if (!lease.reused) {
                    lease.connection = opener.open();
                }
                return lease;
            } catch (Exception e) {
                if (!MqFailure.of(e).isChannelFull() || allowed == 1 || !hasOthers(lease)) {
                    throw e;
                }
                allowed = 1;
            } finally {
                if (lease.connection == null) {
                    end(lease, false);
                }
            }
        }
    }

    private synchronized boolean hasOthers(Lease lease) {
        return lease.group.lent > 1 || !lease.group.idle.isEmpty();
    }

    private synchronized Lease reserve(Key key, int allowed, long deadline) {
        Group group = groups.computeIfAbsent(key, Group::new);
        try {
            while (group.idle.isEmpty() && group.lent >= allowed && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
                group = groups.computeIfAbsent(key, Group::new);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        group.lent++;
        Lease lease = new Lease(group);
        if (!group.idle.isEmpty()) {
            Idle<C> last = group.idle.removeLast(); // so that the others grow idle
            lease.connection = last.connection();
            lease.reused = true;
            lease.longIdle = System.nanoTime() - last.sinceNanos() >= IDLE.toNanos();
        }
        return lease;
    }

    /** Returns whether the pool has taken the connection. */
    private synchronized boolean end(Lease lease, boolean usable) {
        Group group = lease.group;
        group.lent--;
        notifyAll();
        boolean kept = usable && group.equals(groups.get(group.key)) && ports.containsKey(group.key);
        if (kept) {
            group.idle.addLast(new Idle<>(lease.connection, System.nanoTime()));
        }
        tidy(group);
        return kept;
    }

    private void tidy(Group group) {
        if (group.idle.isEmpty() && group.lent == 0) {
            groups.remove(group.key, group);
        } else if (group.sweep == null && group.idle.size() > staying(group)) {
            Duration left = IDLE.minusNanos(System.nanoTime() - group.idle.getFirst().sinceNanos());
            group.sweep = AdapterTime.SYSTEM.schedule(left.isNegative() ? Duration.ZERO : left, () -> sweep(group));
        }
    }

    private int staying(Group group) {
        return ports.getOrDefault(group.key, 0) > 1 ? 1 : 0;
    }

    private synchronized void sweep(Group group) {
        group.sweep = null;
        while (group.idle.size() > staying(group)
                && System.nanoTime() - group.idle.getFirst().sinceNanos() >= IDLE.toNanos()) {
            closeLater(group.idle.removeFirst().connection());
        }
        tidy(group);
    }

    private void closeLater(C connection) {
        OwnThreads.start("close", "side", () -> closer.accept(connection));
    }

    /** Counts a running port. Without one, nothing is kept: it would hold up a queue manager that is ending. */
    synchronized void join(Key key) {
        ports.merge(key, 1, Integer::sum);
    }

    /** The last port closes the idle connections itself, so that none is left when it has stopped. */
    void leave(Key key) {
        List<C> unused = List.of();
        synchronized (this) {
            if (ports.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1) == null) {
                unused = remove(key);
            } else if (groups.containsKey(key)) {
                tidy(groups.get(key));
            }
        }
        unused.forEach(closer);
    }

    /** Gives up all connections with these settings, without waiting. Those in use close when they come back. */
    synchronized void abandon(ConnectionSettings settings) {
        for (Key key : List.copyOf(groups.keySet())) {
            if (key.settings().equals(settings)) {
                remove(key).forEach(this::closeLater);
            }
        }
    }

    private List<C> remove(Key key) {
        Group group = groups.remove(key);
        if (group == null) {
            return List.of();
        }
        List<C> idle = group.idle.stream().map(Idle::connection).toList();
        group.idle.clear();
        if (group.sweep != null) {
            group.sweep.cancel();
        }
        notifyAll();
        return idle;
    }
}
