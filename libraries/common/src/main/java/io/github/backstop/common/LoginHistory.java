// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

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
import java.util.function.Predicate;

/**
 * Keeps one login from locking its account. After two refusals it is sent once a minute. The first is not enough,
 * because a directory server can fail once. Logins that await their answer count as refused, so further callers wait.
 * That holds also when their own callers have given up, because a queue manager delays its refusals on purpose.
 *
 * <p>All addresses share the count, as they usually share the account. While one of them accepts the login, each has
 * its own count instead: a member that refuses must not keep anybody from the others. Thread safe.
 */
public final class LoginHistory {
    public static final Duration PAUSE = Duration.ofMinutes(1);
    /** IBM MQ delays a refusal by FAILDLAY, at most 60 s. An address that takes longer is silent, not refusing. */
    public static final Duration SLOWEST_REFUSAL = Duration.ofSeconds(70);
    /** Why a login was not sent. It follows the name of whoever refused. */
    public static final String PAUSED = "refused this login. To keep the account from being locked, it is tried again "
            + "only once a minute, or when a port is started";
    private static final int REFUSALS_BEFORE_PAUSE = 2;

    private final LongSupplier nanoTime;
    private final Predicate<Throwable> isRefusal;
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
        long refusedAt;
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

    /** The permission to send the login once. Close it in case it was not sent. */
    public final class Turn implements AutoCloseable {
        private final Address address;
        private final long began = nanoTime.getAsLong();
        private final Duration patience;
        /** Guarded by the outer object. */
        private boolean givenUp;

        private Turn(Address address, Duration patience) {
            this.address = address;
            this.patience = patience;
        }

        /** An answer counts even if it comes after {@link #giveUp}. */
        public <T, E extends Exception> T send(Call<T, E> login) throws E {
            try {
                T result = login.call();
                accepted(this);
                return result;
            } catch (Exception e) {
                if (isRefusal.test(e)) {
                    refused(this);
                }
                throw e;
            } finally {
                ended(this);
            }
        }

        /** Nobody waits for the answer any more, but the login is on its way. */
        public void giveUp() {
            gaveUp(this);
        }

        @Override
        public void close() {
            closed(this);
        }

        private boolean isOverdue(long now) {
            return givenUp || now - began >= patience.toNanos();
        }
    }

    public LoginHistory(LongSupplier nanoTime, Predicate<Throwable> isRefusal) {
        this.isRefusal = isRefusal;
        this.nanoTime = nanoTime;
        startedUntil = nanoTime.getAsLong();
    }

    /**
     * Waits until the login may be sent to this address. Returns empty during the pause, and if the answer that
     * may begin it is late.
     *
     * @param patience the longest that this caller waits for others. Before any refusal, it then goes ahead.
     */
    public Optional<Turn> admit(String name, Duration patience) {
        return admit(name, patience, false);
    }

    /** As {@link #admit}, but also returns empty rather than overtake logins that this address has not answered. */
    public Optional<Turn> admitIfAnswering(String name, Duration patience) {
        return admit(name, patience, true);
    }

    private synchronized Optional<Turn> admit(String name, Duration patience, boolean givesUp) {
        Address address = address(name);
        long now = nanoTime.getAsLong();
        long limit = now + patience.toNanos();
        long otherEnds = address.otherEnds;
        for (; !isPaused(address); now = nanoTime.getAsLong()) {
            // after an answer that is no refusal all go at once, or many ports would start one by one
            long wait = address.otherEnds == otherEnds ? untilFree(address, now) : 0;
            if (wait > 0 && givesUp && isUnanswered(address, now, limit - now <= 0)) {
                break;
            }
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

    private Address address(String name) {
        return addresses.computeIfAbsent(name, key -> new Address(nanoTime.getAsLong()));
    }

    /** Returns whether a refusal counts against this address: its own, or one that it shares. */
    public synchronized boolean hasRefusals(String name) {
        return refusals(address(name)) > 0;
    }

    /** Returns the age of the latest refusal that counts against this address, if there is one. */
    public synchronized Optional<Duration> sinceRefusal(String name) {
        long now = nanoTime.getAsLong();
        return countedWith(address(name)).stream().filter(peer -> peer.refusals > 0)
                .map(peer -> Duration.ofNanos(now - peer.refusedAt)).min(Duration::compareTo);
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

    /** How many logins may await their answer at once. */
    private int allowance(Address address) {
        return Math.max(1, REFUSALS_BEFORE_PAUSE - refusals(address));
    }

    /** Whether its unanswered logins may yet be refused. A host that stays silent must not be avoided for ever. */
    private boolean mayRefuseLate(Address address, long now) {
        return refusals(address) > 0
                || address.underWay.stream().allMatch(turn -> now - turn.began < SLOWEST_REFUSAL.toNanos());
    }

    private boolean isUnanswered(Address address, long now, boolean waitedInVain) {
        return mayRefuseLate(address, now) && address.underWay.stream()
                .filter(turn -> now - turn.began < SLOWEST_REFUSAL.toNanos() && (waitedInVain || turn.isOverdue(now)))
                .count() >= allowance(address);
    }

    /** Returns 0 if one more login may be under way, and else the nanoseconds until the first no longer counts. */
    private long untilFree(Address address, long now) {
        List<Long> awaited = countedWith(address).stream().flatMap(peer -> peer.underWay.stream())
                .map(turn -> turn.began + countsFor(turn, address, now).toNanos() - now)
                .filter(left -> left > 0).sorted().toList();
        return awaited.size() < allowance(address) ? 0 : awaited.get(0);
    }

    /** A login that was given up holds up no other address, or a dead host would keep everybody from its standby. */
    private Duration countsFor(Turn turn, Address asking, long now) {
        if (turn.address == asking && mayRefuseLate(asking, now)) {
            return SLOWEST_REFUSAL;
        }
        if (turn.givenUp) {
            return Duration.ZERO;
        }
        return refusals(asking) > 0 ? PAUSE : turn.patience;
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
        address.underWay.removeIf(older -> older != turn && older.isOverdue(nanoTime.getAsLong()));
        address.accepts = true;
        address.refusals = 0;
        address.lastRefusal = 0;
        address.pausedUntil = nanoTime.getAsLong();
        notifyAll();
    }

    /** Begins the pause, because a client has sent the login by itself and was refused twice. */
    public synchronized void refusedUnasked(String name) {
        refused(address(name), REFUSALS_BEFORE_PAUSE);
    }

    private synchronized void refused(Turn turn) {
        turn.address.underWay.remove(turn);
        refused(turn.address, 1);
    }

    private void refused(Address address, int times) {
        if (address.accepts) { // the next start belongs to none of those before
            startedUntil = nanoTime.getAsLong();
        }
        address.accepts = false;
        address.refusals = Math.min(address.refusals + times, REFUSALS_BEFORE_PAUSE);
        address.lastRefusal = ++allRefusals;
        address.refusedAt = nanoTime.getAsLong();
        address.pausedUntil = address.refusedAt + PAUSE.toNanos();
        notifyAll();
    }

    private synchronized void gaveUp(Turn turn) {
        turn.givenUp = true;
        notifyAll();
    }

    private synchronized void closed(Turn turn) {
        if (!turn.givenUp) {
            ended(turn);
        }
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
