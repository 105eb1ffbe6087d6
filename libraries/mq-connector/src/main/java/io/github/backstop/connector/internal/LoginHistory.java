// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.internal;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps one login from locking its account. After two refusals it is sent once a minute. The first is not enough,
 * because a directory server can fail once. Logins that await their answer count as refused, so further callers wait.
 *
 * <p>All addresses share the count, as they usually share the account. While one of them accepts the login, each has
 * its own count instead: a member that refuses must not keep anybody from the others. Thread safe.
 */
public final class LoginHistory {
    static final Duration PAUSE = Duration.ofMinutes(1);
    private static final int REFUSALS_BEFORE_PAUSE = 2;

    private final LongSupplier nanoTime;
    // guarded by this
    private final Map<String, Address> addresses = new HashMap<>();
    /** The ports that have started since one of them ended the pause. */
    private final Set<String> started = new HashSet<>();
    private long startedUntil;
    private long allRefusals;

    /** Guarded by the outer object. */
    private static final class Address {
        final List<Turn> underWay = new ArrayList<>();
        boolean accepts;
        int refusals;
        /** The number of its last refusal among those of all addresses; 0 once it accepts. */
        long lastRefusal;
        long pausedUntil;
        /** How many logins have ended without a refusal. */
        long otherEnds;

        Address(long now) {
            pausedUntil = now;
        }
    }

    /** A call that logs in. */
    public interface Call<T, E extends Exception> {
        T call() throws E;
    }

    /** The permission to send the login once. Close it when nobody waits for the answer any more. */
    public final class Turn implements AutoCloseable {
        private final Address address;
        private final long began = nanoTime.getAsLong();
        private final Duration patience;

        private Turn(Address address, Duration patience) {
            this.address = address;
            this.patience = patience;
        }

        /** An answer counts even if it comes after {@link #close}. */
        public <T, E extends Exception> T send(Call<T, E> login) throws E {
            try {
                T result = login.call();
                accepted(this);
                return result;
            } catch (Exception e) {
                if (isRefusal(e)) {
                    refused(this);
                }
                throw e;
            } finally {
                close();
            }
        }

        @Override
        public void close() {
            ended(this);
        }
    }

    LoginHistory(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        startedUntil = nanoTime.getAsLong();
    }

    public static boolean isRefusal(Throwable failure) {
        return LinkedCauses.chain(failure).stream()
                .anyMatch(cause -> cause instanceof MQException mq && mq.getReason() == CMQC.MQRC_NOT_AUTHORIZED);
    }

    /**
     * Waits until the login may be sent to this address. Returns empty during the pause, and if the answer that
     * may begin it is late.
     *
     * @param patience the longest that this caller waits for others, and, before any refusal, that others wait for it
     */
    public synchronized Optional<Turn> admit(String name, Duration patience) {
        long now = nanoTime.getAsLong();
        Address address = addresses.computeIfAbsent(name, key -> new Address(nanoTime.getAsLong()));
        long limit = now + patience.toNanos();
        long otherEnds = address.otherEnds;
        for (; !isPaused(address); now = nanoTime.getAsLong()) {
            // after an answer that is no refusal all go at once, or many ports would start one by one
            long wait = address.otherEnds == otherEnds ? untilFree(address, now) : 0;
            if (wait > 0 && limit - now > 0 && awaitChange(Math.min(wait, limit - now))) {
                continue;
            }
            if (wait > 0 && refusals(address) > 0) {
                break;
            }
            Turn turn = new Turn(address, patience);
            address.underWay.add(turn);
            return Optional.of(turn);
        }
        return Optional.empty();
    }

    private Collection<Address> countedWith(Address address) {
        return addresses.values().stream().anyMatch(any -> any.accepts) ? List.of(address) : addresses.values();
    }

    private int refusals(Address address) {
        return countedWith(address).stream().mapToInt(peer -> peer.refusals).sum();
    }

    private boolean isPaused(Address address) {
        long now = nanoTime.getAsLong();
        return refusals(address) >= REFUSALS_BEFORE_PAUSE
                && countedWith(address).stream().anyMatch(peer -> now - peer.pausedUntil < 0);
    }

    /** Returns 0 if one more login may be under way, and else the nanoseconds until the first is overdue. */
    private long untilFree(Address address, long now) {
        int refusals = refusals(address);
        List<Long> awaited = countedWith(address).stream().flatMap(peer -> peer.underWay.stream())
                .map(turn -> turn.began + (refusals > 0 ? PAUSE : turn.patience).toNanos() - now)
                .filter(left -> left > 0).sorted().toList();
        return awaited.size() < Math.max(1, REFUSALS_BEFORE_PAUSE - refusals) ? 0 : awaited.get(0);
    }

    private boolean awaitChange(long nanos) {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void accepted(Turn turn) {
        Address address = turn.address;
        if (!address.accepts) {
            startedUntil = nanoTime.getAsLong();
        }
        address.accepts = true;
        address.refusals = 0;
        address.lastRefusal = 0;
        address.pausedUntil = nanoTime.getAsLong();
        notifyAll();
    }

    private synchronized void refused(Turn turn) {
        Address address = turn.address;
        address.underWay.remove(turn);
        address.accepts = false;
        address.refusals = Math.min(address.refusals + 1, REFUSALS_BEFORE_PAUSE);
        address.lastRefusal = ++allRefusals;
        address.pausedUntil = nanoTime.getAsLong() + PAUSE.toNanos();
        notifyAll();
    }

    private synchronized void ended(Turn turn) {
        if (turn.address.underWay.remove(turn)) {
            turn.address.otherEnds++;
            notifyAll();
        }
    }

    /** Is 0 for an address that has not refused, and highest for the one that refused last. */
    public synchronized long lastRefusal(String name) {
        return addresses.containsKey(name) ? addresses.get(name).lastRefusal : 0;
    }

    /**
     * Ends the pause, for a port that is started. Ports that start together share the one login that follows. A port
     * that starts again gets another, because somebody may have mended the account meanwhile.
     */
    public synchronized void allowNext(String port) {
        long now = nanoTime.getAsLong();
        if (now - startedUntil >= 0 || started.contains(port)) {
            started.clear();
            startedUntil = now + PAUSE.toNanos();
            addresses.values().forEach(address -> address.pausedUntil = now);
        }
        started.add(port);
    }
}
