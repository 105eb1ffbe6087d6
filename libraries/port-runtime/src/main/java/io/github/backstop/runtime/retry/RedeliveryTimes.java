// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.verdict.RedeliveryDelay;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Schedules the messages that wait for a redelivery. A delay starts when this port first sees the message's backout
 * count, so it also applies after a failure on another server or before a restart. Thread safe.
 *
 * <p>A mark expires after MARKINT, and the browser then finds a waiting message again. That does not restart its delay.
 *
 * @param <M> a message as the consumer has found it
 */
public final class RedeliveryTimes<M> {

    /** @param token the MsgToken, which is unique on the queue */
    public record Found(String token, String id, int backoutCount) { }

    /**
     * @param due      in milliseconds of the clock
     * @param budgeted whether it must then also wait for the budget
     * @param rank     its position among the messages that wait for the budget
     */
    private record Waiting<T>(T message, Found found, long due, boolean budgeted, long rank, long serial) { }

    private final Function<M, Found> reader;
    private final RedeliveryDelay delay;
    private final RetryBudget budget;
    private final LongSupplier clock;
    private final DoubleSupplier random;
    // guarded by this
    private final Map<String, Waiting<M>> byToken = new HashMap<>();
    private final Map<String, Set<String>> tokensById = new ConcurrentHashMap<>();
    private final NavigableSet<Waiting<M>> byTime = new TreeSet<>(
            Comparator.<Waiting<M>>comparingLong(Waiting::rank).thenComparingLong(Waiting::serial));
    /** The messages whose delay is over and that wait for the budget, each with the start of that wait. */
    private final NavigableMap<Waiting<M>, Long> readyQuick = new TreeMap<>(byTime.comparator());
    private final NavigableMap<Waiting<M>, Long> readySlow = new TreeMap<>(byTime.comparator());
    private long serial;

    /** @param clock in milliseconds, with any origin */
    public RedeliveryTimes(Function<M, Found> reader, RedeliveryDelay delay, RetryBudget budget, LongSupplier clock,
            DoubleSupplier random) {
        this.reader = reader;
        this.delay = delay;
        this.budget = budget;
        this.clock = clock;
        this.random = random;
    }

    /**
     * A message was found. Returns whether it has to wait.
     *
     * @param failures the number that sets its delay
     */
    public synchronized boolean holds(M message, int failures) {
        Found found = reader.apply(message);
        Waiting<M> waiting = byToken.get(found.token());
        if (waiting != null && waiting.found.backoutCount() == found.backoutCount()) {
            return true;
        }
        Duration wait = delay.after(failures, random);
        if (wait.isZero()) {
            forget(found);
            return false;
        }
        add(message, clock.getAsLong() + wait.toMillis(), budget.applies());
        return true;
    }

    /** The message waits that long, whatever its count. */
    public synchronized void hold(M message, Duration wait) {
        add(message, clock.getAsLong() + wait.toMillis(), false);
    }

    /** The message is due right after another one that is waiting. */
    public synchronized void holdBehind(M message, M first) {
        Waiting<M> ahead = byToken.get(reader.apply(first).token());
        if (!byTime.contains(ahead)) {
            add(ahead.message, ahead.due, true); // so that both are ranked alike
        }
        add(message, ahead.due + 1, ahead.budgeted);
    }

    /** The message is due at once, unless it is waiting already. */
    public synchronized void recheck(M message) {
        if (!byToken.containsKey(reader.apply(message).token())) {
            hold(message, Duration.ZERO);
        }
    }

    /** Makes the messages with this id due at once, whatever the budget says. Returns whether there are any. */
    public synchronized boolean hurry(String messageId) {
        List.copyOf(tokensById.getOrDefault(messageId, Set.of()))
                .forEach(token -> hold(byToken.get(token).message, Duration.ofDays(-1)));
        return hasId(messageId);
    }

    public synchronized int size() {
        return byToken.size();
    }

    private void add(M message, long due, boolean budgeted) {
        Waiting<M> waiting = new Waiting<>(message, reader.apply(message), due, budgeted, due, ++serial);
        forget(waiting.found);
        byToken.put(waiting.found.token(), waiting);
        tokensById.computeIfAbsent(waiting.found.id(), id -> new LinkedHashSet<>(2)).add(waiting.found.token());
        byTime.add(waiting);
    }

    private void forget(Found found) {
        Waiting<M> waiting = byToken.remove(found.token());
        if (waiting != null) {
            byTime.remove(waiting);
            Optional.ofNullable(readyQuick.remove(waiting)).or(() -> Optional.ofNullable(readySlow.remove(waiting)))
                    .ifPresent(since -> budget.waitEnded(found.id(), since));
            tokensById.computeIfPresent(waiting.found.id(),
                    (id, same) -> same.remove(found.token()) && same.isEmpty() ? null : same);
        }
    }

    /** Returns whether a message with this id is waiting. It takes no lock, as callers may hold another. */
    public boolean hasId(String messageId) {
        return tokensById.containsKey(messageId);
    }

    /** Returns a message that has waited long enough and needs no budget, and forgets it; null if there is none. */
    public synchronized M due() {
        while (!byTime.isEmpty() && byTime.first().due <= clock.getAsLong()) {
            Waiting<M> first = byTime.pollFirst();
            if (!first.budgeted) {
                return take(first);
            }
            // Ranked only now, because a browser can see a rollback before the port has recorded the failure.
            Waiting<M> ranked = new Waiting<>(first.message, first.found, first.due, true,
                    first.due + budget.handicapMillis(first.found.id()), first.serial);
            byToken.put(first.found.token(), ranked);
            ready(budget.isQuick(first.found.id())).put(ranked, clock.getAsLong());
        }
        return null;
    }

    /** When {@link #due} has nothing, returns the next retry that the budget allows, and forgets it; or null. */
    public synchronized M retry() {
        boolean quickFirst = budget.prefersQuick();
        M preferred = retry(quickFirst);
        return preferred == null ? retry(!quickFirst) : preferred;
    }

    private M retry(boolean quick) {
        return !ready(quick).isEmpty() && budget.allowsRetry(quick) ? take(ready(quick).firstKey()) : null;
    }

    private NavigableMap<Waiting<M>, Long> ready(boolean quick) {
        return quick ? readyQuick : readySlow;
    }

    private M take(Waiting<M> waiting) {
        forget(waiting.found);
        return waiting.message;
    }

    /** Returns for how long the consumer may wait for a new message, at most {@code longest}. */
    public synchronized Duration untilDue(Duration longest) {
        long wait = byTime.isEmpty() ? Long.MAX_VALUE : Math.max(0, byTime.first().due - clock.getAsLong());
        return Duration.ofMillis(Math.min(longest.toMillis(),
                byTime.size() == byToken.size() ? wait : Math.min(wait, budget.waitMillis(!readyQuick.isEmpty()))));
    }
}
