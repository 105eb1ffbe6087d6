// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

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
    /** The interval for a message that the consumer holds back, since its retry will look for it anyway. */
    private static final long HELD_INTERVAL_MILLIS = 30_000;
    /** Lengthens the interval if many messages are listed, which leaves lookups for the missing ones. */
    private static final long MILLIS_PER_MESSAGE = 100;
    /** An inherited message gets fewer lookups, because it has no clock that could move a resent message early. */
    private static final int INHERITED_MISSES = 2;
    private static final long INHERITED_INTERVAL_MILLIS = 120_000;
    /** For alerts, a message is assumed to be still on its queue for this long after it was last seen. */
    private static final long FRESH_MILLIS = 10_000;

    /** Whether the last lookup found it. If not, another server may have processed it. */
    boolean present;
    /** Whether this port's bean has it. */
    boolean inDelivery;
    /** Whether this entry replaces one that ended because the backout count fell. */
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
     * Returns whether that backout count shows a resend. Identical messages share an entry, and their different counts
     * would keep restarting its clock. So after one restart, the count must fall below half.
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

    /** Returns the time since the message was last seen or looked for; 0 during its delivery. */
    long unseenMillis(long now) {
        return inDelivery ? 0 : now - lookedMillis;
    }

    /** Returns for how long another server may have had the message processed, as far as an alert is concerned. */
    long doubtfulMillis(long now) {
        return Math.max(0, unseenMillis(now) - FRESH_MILLIS);
    }

    /**
     * Returns whether a lookup is due. A listed message gets one often, to keep the list correct. Those for a missing
     * message span ten times its slowest delivery, because another server may be delivering it.
     *
     * @param known how many messages the port knows
     */
    boolean needsLook(String name, int known, long now) {
        long interval = present ? known * MILLIS_PER_MESSAGE
                : onlyBrowsed ? INHERITED_INTERVAL_MILLIS : 10 * slowestMillis / (MISSES - 1);
        return unseenMillis(now) >= Math.max(SHORTEST_INTERVAL_MILLIS, interval)
                && (queue.isEmpty() || queue.equals(name));
    }

    /** Returns whether the lookup can be left to the retry of a message that the consumer holds back. */
    boolean canWaitForRetry(long now) {
        return misses == 0 && unseenMillis(now) < HELD_INTERVAL_MILLIS;
    }

    /** Records a miss if a lookup was due, and returns whether there are enough to conclude that it has left. */
    boolean confirmsDeparture(String name, long now) {
        if (!needsLook(name, 0, now)) {
            return false;
        }
        present = false;
        lookedMillis = now;
        return ++misses >= (onlyBrowsed ? INHERITED_MISSES : MISSES);
    }
}
