// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

/**
 * Where and when a failed message was last seen, which is the evidence that it has left its queue. A message that is
 * sent again looks like the one before, so its old clock would move it at once. Guarded by {@link MessageStates}.
 */
final class Sightings {

    /** z/OS counts no further. */
    static final int HIGHEST_COUNT = 255;
    /** One miss is no evidence, as another server may be delivering the message. */
    private static final int MISSES = 5;
    private static final long SHORTEST_INTERVAL_MILLIS = 2_000;
    /** A consumer looks for a message that it holds back anyway, when the delay is over. */
    private static final long HELD_INTERVAL_MILLIS = 30_000;
    /** Stretches the interval for many messages, so that looks for those that are there leave room for the others. */
    private static final long MILLIS_PER_MESSAGE = 100;
    /** An inherited message has no clock that must end soon, so it gets fewer looks. */
    private static final int INHERITED_MISSES = 2;
    private static final long INHERITED_INTERVAL_MILLIS = 120_000;

    /** Whether it was last seen on the queue. Another server may have processed any other. */
    boolean present;
    /** Whether this port's bean has it. */
    boolean inDelivery;
    /** Whether the entry before this one has ended because the count fell. */
    boolean restarted;
    /** Whether this port has only browsed it. Its key then lacks the traits that a delivery gives. */
    boolean onlyBrowsed;
    /** Whether its count has risen although this port has only browsed it. */
    boolean retriedElsewhere;
    long slowestMillis;
    private String queue = ""; // empty until a consumer has seen it
    private int backoutCount;
    private long lookedMillis;
    private int misses;

    int backoutCount() {
        return backoutCount;
    }

    void counted(int count) {
        backoutCount = Math.min(count, HIGHEST_COUNT);
    }

    /**
     * Returns whether a message with that count has been put on the queue anew. Identical messages share an entry, and
     * would restart its clock for ever, so a second time the count must have fallen below half.
     */
    boolean hasFallenTo(int count) {
        return (restarted ? 2L * count : count) < backoutCount;
    }

    void seen(long now) {
        present = true;
        misses = 0;
        lookedMillis = now;
    }

    void seenOn(String name, long now) {
        queue = name;
        seen(now);
    }

    /** Returns for how long nothing has shown that a listed message is still there. */
    long unseenMillis(long now) {
        return inDelivery ? 0 : now - lookedMillis;
    }

    /**
     * A listed message is looked for soon, to keep the list true. The looks for a missing one span ten times its
     * slowest delivery, because another server may be delivering it.
     *
     * @param known how many messages the port knows
     */
    boolean needsLook(String name, int known, long now) {
        long interval = present ? known * MILLIS_PER_MESSAGE
                : onlyBrowsed ? INHERITED_INTERVAL_MILLIS : 10 * slowestMillis / (MISSES - 1);
        return unseenMillis(now) >= Math.max(SHORTEST_INTERVAL_MILLIS, interval)
                && (queue.isEmpty() || queue.equals(name));
    }

    /** Returns whether a look is needless if the consumer holds the message back for a retry. */
    boolean canWaitForRetry(long now) {
        return misses == 0 && unseenMillis(now) < HELD_INTERVAL_MILLIS;
    }

    /** Returns whether the message has now been away for long enough. */
    boolean notFound(long now) {
        present = false;
        lookedMillis = now;
        return ++misses >= (onlyBrowsed ? INHERITED_MISSES : MISSES);
    }
}
