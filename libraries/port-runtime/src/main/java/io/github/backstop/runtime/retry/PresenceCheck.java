// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Tells a port with {@code retryFor} which of its failed messages are still on one queue. Nobody reports that another
 * server has processed or moved one, so the consumer looks for those that it has not met lately. Not thread safe.
 */
public final class PresenceCheck {

    private static final long INTERVAL_MILLIS = 1_000;
    /** Lookups in one run. Each costs a round trip. */
    private static final int MAX_LOOKS = 20;

    /** Browses the queue. */
    public interface Search<E extends Exception> {
        /** Returns whether a message has that id, and reports it as {@linkplain PresenceCheck#seen seen} if so. */
        boolean finds(String id) throws E;
    }

    private final FailureRecord record;
    private final String queue;
    private final LongSupplier millis;
    private final boolean hasClocks;
    private long lastMillis;

    /** @param queue identifies the consumer's queue among the port's queues */
    public PresenceCheck(FailureRecord record, String queue, LongSupplier millis) {
        this.record = record;
        this.queue = queue;
        this.millis = millis;
        hasClocks = record.mode().isTimed();
        lastMillis = millis.getAsLong();
    }

    public void seen(MessageKey browsed, int backoutCount) {
        if (hasClocks) {
            record.states().seen(queue, browsed, backoutCount, record.countsOnlyRise());
        }
    }

    /** @param held whether the consumer will look for a message with that id anyway, after its delay */
    public <E extends Exception> void runIfDue(Predicate<String> held, Search<E> search) throws E {
        if (millis.getAsLong() - lastMillis >= INTERVAL_MILLIS) {
            run(held, search);
        }
    }

    /** Returns whether {@link #run} has a message to look for, assuming that the consumer holds none back. */
    public boolean hasWork() {
        return hasClocks && !record.states().unseen(queue, id -> false, 1).isEmpty();
    }

    /** As {@link #runIfDue}, but at once. A paused port does this after each failed attempt. */
    public <E extends Exception> void run(Predicate<String> held, Search<E> search) throws E {
        if (hasClocks) {
            for (String id : record.states().unseen(queue, held, MAX_LOOKS)) {
                if (!search.finds(id)) {
                    record.states().notFound(queue, id);
                }
            }
            lastMillis = millis.getAsLong();
        }
    }
}
