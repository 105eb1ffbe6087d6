// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * The messages whose failures outage detection counts, and those of them that are due to be put back. The message that
 * failed least recently is forgotten first. Thread safe.
 */
public final class FailureCounts {
    /** A run of poison messages is moved only if the first is still known when it comes round again. */
    static final int MAX_MESSAGES = 100_000;

    /** Why a message is to get a fresh backout count. */
    public enum Reason {
        /** Other messages are to be tried first. */
        GIVES_WAY,
        /** It is tried until it succeeds, and the message is not moved meanwhile. */
        OUTAGE,
        /** Without outage detection the port's user may lack the authority, so it is tried once. */
        SHUTDOWN
    }

    /** A message that is to get a fresh backout count. */
    public record PutBack(MessageKey message, Reason reason) {
        /** Returns whether to fetch it from the backout queue, if it was moved there first. */
        public boolean reclaims() {
            return reason != Reason.GIVES_WAY;
        }

        public boolean isRetried() {
            return reason == Reason.OUTAGE;
        }
    }

    private final Map<MessageKey, FailureCount> counts = new LinkedHashMap<>();
    /** Spares a delivery that succeeds the cost of its fingerprint. */
    private final Map<String, Integer> messagesById = new HashMap<>();
    private final Map<MessageKey, PutBack> dueForPutBack = new LinkedHashMap<>();
    private int puttingBack;

    FailureCounts() { }

    public synchronized boolean hasId(String id) {
        return messagesById.containsKey(id);
    }

    public synchronized FailureCount of(MessageKey message) {
        return counts.getOrDefault(message, FailureCount.NONE);
    }

    public synchronized void record(MessageKey message, UnaryOperator<FailureCount> change) {
        FailureCount before = counts.remove(message);
        counts.put(message, change.apply(before == null ? FailureCount.NONE : before));
        if (before == null) {
            messagesById.merge(message.id(), 1, Integer::sum);
        }
        if (counts.size() > MAX_MESSAGES) {
            MessageKey oldest = counts.keySet().iterator().next();
            forget(oldest);
            cancelPutBack(oldest);
        }
    }

    /** As {@link #record}, unless the message has been processed or moved since. */
    synchronized void update(MessageKey message, UnaryOperator<FailureCount> change) {
        counts.computeIfPresent(message, (key, count) -> change.apply(count));
    }

    public synchronized void forget(MessageKey message) {
        if (counts.remove(message) != null) {
            messagesById.computeIfPresent(message.id(), (id, count) -> count == 1 ? null : count - 1);
        }
    }

    public synchronized void schedulePutBack(PutBack due) {
        if (due.reason() != Reason.SHUTDOWN) { // nothing would forget that count again
            record(due.message(), count -> count.recounted(count.failures()));
        }
        dueForPutBack.put(due.message(), due);
    }

    public synchronized List<PutBack> dueForPutBack() {
        return List.copyOf(dueForPutBack.values());
    }

    public synchronized boolean isDueForPutBack(MessageKey message) {
        return dueForPutBack.containsKey(message);
    }

    /** Runs the work that puts messages back, so that {@link #awaitPutBacks} covers its commits. */
    public void whilePuttingBack(Runnable work) {
        changePuttingBack(1);
        try {
            work.run();
        } finally {
            changePuttingBack(-1);
        }
    }

    private synchronized void changePuttingBack(int by) {
        puttingBack += by;
        notifyAll();
    }

    /** Waits until nothing is left to put back, or for that long. */
    public synchronized void awaitPutBacks(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        try {
            while ((puttingBack > 0 || !dueForPutBack.isEmpty()) && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Call it before the put-back commits: the message may fail again at once. */
    public synchronized void putBack(PutBack due) {
        cancelPutBack(due);
        update(due.message(), FailureCount::putBack);
    }

    /** Leaves a put-back of the same message alone that an outage has asked for since. */
    public synchronized void cancelPutBack(PutBack due) {
        dueForPutBack.remove(due.message(), due);
    }

    public synchronized void cancelPutBack(MessageKey message) {
        dueForPutBack.remove(message);
    }
}
