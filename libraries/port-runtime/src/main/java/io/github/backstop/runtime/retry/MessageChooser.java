// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.verdict.RedeliveryDelay;
import io.github.backstop.runtime.retry.MarkedQueue.Removal;
import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Chooses what a consumer's free session gets next: a retry that is due, or a new message. The adapter and the
 * simulation both run this class. One thread calls it, except that any thread may report on a {@link Picked}.
 *
 * <p>Call it only while a session is free. A message marked in advance would overtake one that is rolled back.
 *
 * @param <M> a browsed message
 * @param <E> what the provider throws
 */
public final class MessageChooser<M, E extends Exception> {

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);
    /** Renewing a shared mark costs a round trip per MARKINT. Further delayed messages get a private mark. */
    private static final int MOST_RENEWED = 32;
    /** After skipping this many waiting messages, the chooser lets a session receive a new message directly. */
    private static final int MOST_PASSED = 32;
    /** The limit after a rollback. It is lower because a rollback ends that session's direct receiving. */
    private static final int MOST_PASSED_AFTER_FAILURE = 3;
    /** The wait of a message that could not be delivered or moved. */
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(1);

    /** What the consumer does before it asks again. */
    public sealed interface Next<T> { }

    /** It waits for at most that long, which may be zero. */
    public record Nothing<T>(Duration pause) implements Next<T> { }

    /** A session receives the first message that was never backed out, if there is one. */
    public record AnyNew<T>() implements Next<T> { }

    /** A session gets this message. */
    public static final class Picked<T> implements Next<T> {
        private final T message;
        private final boolean justMarked;
        private final boolean budgeted;
        private volatile boolean asked;

        private Picked(T message, boolean justMarked, boolean budgeted) {
            this.message = message;
            this.justMarked = justMarked;
            this.budgeted = budgeted;
        }

        public T message() {
            return message;
        }

        /** Returns whether it was the first unmarked message, rather than one whose wait is over. */
        public boolean justMarked() {
            return justMarked;
        }
    }

    /**
     * @param name   identifies the queue among the port's queues
     * @param millis a monotonic clock
     * @param random from 0 to 1, for the jitter of the delays
     */
    public record Parts(String name, FailureRecord record, RetryBudget budget, RedeliveryDelay delay,
            LongSupplier millis, DoubleSupplier random) { }

    private final Next<M> nothing = new Nothing<>(Duration.ZERO);
    private final MarkedQueue<M, E> queue;
    private final FailureRecord record;
    private final RetryBudget budget;
    private final RedeliveryTimes<M> times;
    private final PresenceCheck presence;
    private final Set<Picked<M>> inFlight = ConcurrentHashMap.newKeySet();
    /** Messages skipped since a session last received directly, or the browser reached the end of the queue. */
    private int passed;
    /** Rollbacks after which new messages have already had a turn. */
    private long backoutsServed;
    /** Shared marks renewed in a row. With a short MARKINT, the first expires before the last is renewed. */
    private int renewed;
    /** The consumer's rollback count when the last retry began, or -1 once a new message has had its turn. */
    private long retriedAt = -1;

    public MessageChooser(MarkedQueue<M, E> queue, Parts parts) {
        this.queue = queue;
        record = parts.record();
        budget = parts.budget();
        times = new RedeliveryTimes<>(queue::describe, parts.delay(), budget, parts.millis(), parts.random());
        presence = new PresenceCheck(record, parts.name(), parts.millis());
    }

    /** Looks at one message, and may wait for it. */
    public Next<M> next() throws E {
        presence.runIfDue(times::hasId, this::finds);
        boolean afterFailure = backoutsServed < queue.backouts();
        if (passed >= (afterFailure ? MOST_PASSED_AFTER_FAILURE : MOST_PASSED) && queue.receivesDirectly()) {
            backoutsServed += afterFailure ? 1 : 0;
            passed = 0;
            retriedAt = -1;
            return new AnyNew<>();
        }
        for (String id : record.states().hurried()) {
            if (times.hurry(id)) {
                record.states().served(id);
            }
        }
        // After a failed retry, a new message comes first. Otherwise thousands of retries would take all sessions.
        if (retriedAt < 0 || retriedAt == queue.backouts()) {
            M due = times.due();
            M waited = due == null ? times.retry() : due;
            if (waited != null) {
                return afterWait(waited, due == null);
            }
        }
        if (times.size() > 0 && record.mode().isOrdered()) {
            retriedAt = -1;
            return new Nothing<>(times.untilDue(LONGEST_WAIT)); // a message that got no thread keeps its turn
        }
        return queue.hasBacklog() ? new AnyNew<>() : firstUnmarked();
    }

    private Next<M> afterWait(M waited, boolean budgeted) throws E {
        M found = queue.findAgain(waited);
        if (found == null) {
            record.states().missed(queue.describe(waited).id());
            return notFound();
        }
        return offer(new Picked<>(found, false, budgeted), found.equals(waited));
    }

    private Next<M> firstUnmarked() throws E {
        // After many renewals, do not wait. An empty result then shows that they leave time for other messages.
        M found = queue.markNext(renewed >= MOST_RENEWED ? Duration.ZERO : times.untilDue(LONGEST_WAIT));
        if (found == null && queue.isAtEnd()) {
            budget.nothingNew();
            passed = 0;
            backoutsServed = queue.backouts();
        }
        return found == null ? notFound() : offer(new Picked<>(found, true, false), false);
    }

    private Next<M> notFound() {
        retriedAt = -1;
        renewed = 0;
        return nothing;
    }

    private Next<M> offer(Picked<M> picked, boolean hasWaited) throws E {
        M message = picked.message;
        if (inFlight.stream().anyMatch(other -> !other.asked && other.message.equals(message))) {
            times.hold(message, AFTER_REFUSAL); // its mark ended before its session got it
            return nothing;
        }
        return switch (queue.moveIfDue(message)) {
            case DONE -> nothing;
            case NEEDS_SESSION -> new Picked<>(message, picked.justMarked, false);
            case REFUSED -> {
                times.hold(message, AFTER_REFUSAL);
                yield nothing;
            }
            case NOT_DUE -> !hasWaited && waits(message) ? pass(message) : deliverOrPutBack(picked);
        };
    }

    private Next<M> pass(M message) throws E {
        if (times.size() > MOST_RENEWED || ++renewed > 2 * MOST_RENEWED) {
            queue.markPrivately(message);
            passedOver(false);
        }
        return nothing;
    }

    private Next<M> deliverOrPutBack(Picked<M> picked) throws E {
        Found found = queue.describe(picked.message);
        renewed = picked.justMarked ? 0 : renewed;
        retriedAt = !picked.justMarked && found.backoutCount() > 0 ? queue.backouts() : -1;
        Removal putBack = record.needsPutBack(found.id(), found.backoutCount()) ? queue.putBack(picked.message)
                : Removal.NOT_DUE;
        if (putBack == Removal.NOT_DUE) {
            return picked;
        } else if (putBack == Removal.REFUSED) {
            waits(picked.message);
        }
        if (picked.budgeted) {
            budget.putBack(found.id());
        }
        return nothing;
    }

    /** Looks for the message by id and starts its delay, because another server's mark may hide it from browsing. */
    private boolean finds(String id) throws E {
        if (isInFlight(id)) {
            return true; // its count could rise between the browse and the report, and would seem to have fallen
        }
        M found = queue.find(id);
        if (found == null) {
            return false;
        }
        int count = queue.describe(found).backoutCount();
        if (count > 0 && record.mode().delaysMessages()) {
            waits(found);
        } else {
            presence.seen(queue.key(found), count);
        }
        return true;
    }

    private boolean isInFlight(String id) {
        return inFlight.stream().anyMatch(picked -> queue.describe(picked.message).id().equals(id));
    }

    private boolean waits(M message) {
        Found found = queue.describe(message);
        if (found.backoutCount() > 0) {
            MessageKey key = queue.key(message);
            if (record.mode().isFlow()) {
                record.states().inherit(key, found.backoutCount());
            }
            presence.seen(key, found.backoutCount());
        }
        return times.holds(message, record.failuresForDelay(found.id(), found.backoutCount()));
    }

    /**
     * The browser has met a message that it cannot offer.
     *
     * @param overtaken whether sessions take new messages faster than the browser can mark them
     */
    public void passedOver(boolean overtaken) {
        passed = overtaken ? MOST_PASSED : passed + 1;
    }

    /** Returns whether no session has a picked message. */
    public boolean isIdle() {
        return inFlight.isEmpty();
    }

    /** Returns whether a message with that id is waiting, or has been given to a session. */
    public boolean holdsId(String id) {
        return times.hasId(id) || isInFlight(id);
    }

    /**
     * Call it if a get for the picked message would return the other one, which has the same id. Returns whether the
     * other must still wait. If so, the picked one now waits behind it, and must not be {@linkplain #begun begun}.
     */
    public boolean waitsBehind(Picked<M> picked, M other) {
        boolean waits = inFlight.stream().noneMatch(running -> running.message.equals(other)) && waits(other);
        if (waits) {
            times.holdBehind(picked.message, other);
        }
        return waits;
    }

    /** The message goes to a session. {@link #finished} must follow. */
    public void begun(Picked<M> picked) {
        inFlight.add(picked);
        if (picked.budgeted) {
            budget.begun(picked, queue.describe(picked.message).id());
        }
    }

    /**
     * The session has made its get.
     *
     * @param mayRemain whether the get may have left the picked message on the queue, where it is still marked
     */
    public void asked(Picked<M> picked, boolean mayRemain) {
        picked.asked = true;
        if (mayRemain) {
            times.recheck(picked.message);
        }
    }

    /** The port has judged the delivery, or it never began. */
    public void finished(Picked<M> picked) {
        if (!picked.asked) {
            times.hold(picked.message, AFTER_REFUSAL); // it is still marked
        }
        budget.ended(picked);
        inFlight.remove(picked);
    }
}
