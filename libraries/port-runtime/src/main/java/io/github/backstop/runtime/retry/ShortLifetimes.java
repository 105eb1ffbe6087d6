// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The lifetimes of the messages that an ordered port has received, which show what is likely to arrive while it waits.
 * A browsed message is no evidence, because it may be another consumer's. Thread safe.
 */
public final class ShortLifetimes {

    /** If no short-lived message has come for so many times a delay, one is unlikely during that delay. */
    public static final int QUIET_TIMES = 10;
    /** Lifetimes are rounded down to this many binary digits, which limits the table. */
    private static final int DIGITS = 6;

    /** When a message last came that had so many milliseconds to live. Guarded by this. */
    private final NavigableMap<Long, Long> lastMillis = new TreeMap<>();

    /** A negative lifetime only shows that the sender's clock is wrong. */
    public synchronized void add(Duration lifetime, long nowMillis) {
        if (!lifetime.isNegative()) {
            long millis = lifetime.toMillis();
            lastMillis.merge(millis & -Math.max(1, Long.highestOneBit(millis) >> (DIGITS - 1)), nowMillis, Math::max);
        }
    }

    /** Returns when a message last came that would not survive this time. */
    public synchronized OptionalLong lastShorterThan(Duration time) {
        return lastMillis.headMap(time.toMillis()).values().stream().mapToLong(Long::longValue).max();
    }
}
