// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Shares one consumer's sessions between new messages and retries. Retries get a fifth of the sessions' time while new
 * messages wait, and hold at most half of the sessions. Messages that fail quickly and those that fail slowly get
 * equal parts of that time. The budget measures time, because one timeout costs as much as hundreds of successes.
 * Thread safe.
 */
public final class RetryBudget {

    /** The seconds of session time that new messages get for each second of retries. */
    public static final int NEW_PER_RETRY = 4;
    /** A message is quick if all its failures here took less. */
    private static final long QUICK_MILLIS = 1_000;
    /** A session can receive new messages for this long without asking. Successful retries get that time back. */
    private static final long CATCH_UP_MILLIS = 1_000;
    /** The lowest priority. Other retries go ahead of such a message for the whole of retryFor. */
    private static final int LAST_RANK = 3;
    /** A wait for the budget counts towards retryFor up to this multiple of the message's slowest failure. */
    private static final int MAX_COUNTED_WAIT_FACTOR = 100;
    private static final long LEAST_COUNTED_MILLIS = 60_000;
    /** A retry that takes this long leaves the budget, even if hungDeliveryThreshold is off. */
    private static final long HUNG_MILLIS = 600_000;
    private static final long SHORTEST_WAIT_MILLIS = 5;

    /** @param plannedEnd an estimate for a put-back, whose delivery the budget does not see */
    private record Turn(String id, boolean quick, long start, OptionalLong plannedEnd) { }

    private final FailureRecord record;
    private final int sessions;
    private final LongSupplier millis;
    private final Predicate<String> hangs;
    // guarded by this
    private final Map<Object, Turn> turns = new LinkedHashMap<>();
    /** New messages go first until this time. It is a double, since a quick retry can add less than 1 ms. */
    private double owedUntil = Double.NEGATIVE_INFINITY;
    /** The time that quick retries may use before the next slow one. */
    private long quickCredit;
    private long refusedAt = Long.MIN_VALUE;

    /** @param hangs whether the delivery of a message with that id hangs */
    public RetryBudget(FailureRecord record, int sessions, LongSupplier millis, Predicate<String> hangs) {
        this.record = record;
        this.sessions = sessions;
        this.millis = millis;
        this.hangs = hangs;
    }

    /** A port that counts deliveries makes only a few retries, and needs no budget. */
    boolean applies() {
        return record.mode().isTimed();
    }

    /** An inherited message counts as slow, because the duration of its failures is unknown. */
    boolean isQuick(String id) {
        return record.states().slowestMillis(id).orElse(QUICK_MILLIS) < QUICK_MILLIS;
    }

    synchronized boolean prefersQuick() {
        return quickCredit > 0;
    }

    /**
     * Returns for how long a message lets other retries go first. A first retry is the most likely to succeed, so it
     * goes before a second one, and that before all later ones. An inherited message ranks as a second retry. If
     * another server is retrying it, it comes last, because only that server has a clock that can move it.
     */
    long handicapMillis(String id) {
        MessageStates states = record.states();
        int rank;
        if (states.tries(id) > 0) {
            rank = Math.min(LAST_RANK, Math.max(states.tries(id), states.backoutCount(id))) - 1;
        } else {
            rank = states.isRetriedElsewhere(id) ? LAST_RANK : 1;
        }
        return record.mode().retryFor().toMillis() * rank / LAST_RANK;
    }

    synchronized boolean allowsRetry(boolean quick) {
        long now = millis.getAsLong();
        boolean allowed = hasSession(quick) && now >= owedUntil;
        refusedAt = allowed ? refusedAt : now;
        return allowed;
    }

    /**
     * A message has waited for the budget since then. That counts towards retryFor, or slow poison would pile up. But
     * a message that fails quickly must not be moved at its second failure because others were slow.
     */
    synchronized void waitEnded(String id, long since) {
        long counted = Math.max(LEAST_COUNTED_MILLIS,
                MAX_COUNTED_WAIT_FACTOR * record.states().slowestMillis(id).orElse(0));
        if (refusedAt > since + counted) {
            record.states().leaveUncounted(id, refusedAt - since - counted);
        }
    }

    private boolean hasSession(boolean quick) {
        long now = millis.getAsLong();
        for (Iterator<Turn> running = turns.values().iterator(); running.hasNext();) {
            Turn turn = running.next();
            if (turn.plannedEnd().orElse(Long.MAX_VALUE) <= now) {
                running.remove();
                charge(turn, turn.plannedEnd().orElseThrow());
            } else if (now - turn.start() >= HUNG_MILLIS || hangs.test(turn.id())) {
                running.remove();
            }
        }
        // After a successful retry, lift the cap, but only for quick messages: slow ones could block all sessions.
        return record.retriesFail ? turns.size() < cap()
                : quick || turns.values().stream().filter(turn -> !turn.quick()).count() < cap();
    }

    private int cap() {
        return Math.max(1, sessions / 2);
    }

    /**
     * Returns for how long the consumer may wait for a new message while a retry is due. The end of a running retry
     * cannot interrupt that wait, so it starts short and grows with the age of the newest retry.
     */
    synchronized long waitMillis(boolean quick) {
        return hasSession(quick) ? 0 : Math.max(SHORTEST_WAIT_MILLIS,
                millis.getAsLong() - turns.values().stream().mapToLong(Turn::start).max().orElseThrow());
    }

    /** The consumer has found no new message, so retries need not wait for their share. */
    public synchronized void nothingNew() {
        owedUntil = Double.NEGATIVE_INFINITY;
    }

    /** A session takes a retry. {@link #ended} must follow. */
    public synchronized void begun(Object delivery, String id) {
        turns.put(delivery, new Turn(id, isQuick(id), millis.getAsLong(), OptionalLong.empty()));
    }

    /** Call it when the port has judged the delivery. One that was no retry is ignored. */
    public synchronized void ended(Object delivery) {
        Turn turn = turns.remove(delivery);
        if (turn != null) {
            charge(turn, millis.getAsLong());
        }
    }

    /** After a put-back the message is delivered as a new one. So charge its slowest failure's duration now. */
    public synchronized void putBack(String id) {
        long now = millis.getAsLong();
        turns.put(new Object(), new Turn(id, isQuick(id), now,
                OptionalLong.of(now + record.states().slowestMillis(id).orElse(record.lastFailureMillis))));
    }

    private void charge(Turn turn, long end) {
        long took = end - turn.start();
        if (took < HUNG_MILLIS) {
            long from = record.retriesFail ? end : end - CATCH_UP_MILLIS;
            owedUntil = Math.max(owedUntil, (double) from) + (double) took * NEW_PER_RETRY / sessions;
            long cost = Math.max(1, took);
            quickCredit = turn.quick() ? Math.max(0, quickCredit - cost) : Math.min(quickCredit + cost, cap() * cost);
        }
    }
}
