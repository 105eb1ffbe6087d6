// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The lifetimes of the messages that an ordered port has received, which show what is likely to arrive during a retry.
 * A browsed message is no evidence, because it may be another consumer's. Thread safe.
 */
public final class ShortLifetimes {

    /** No delivery takes longer. It also limits the table. */
    private static final Duration LONGEST = Duration.ofHours(1);

    /** When a message last came that had so many seconds to live. Guarded by this. */
    private final NavigableMap<Long, Long> lastMillis = new TreeMap<>();

    /** A negative lifetime only shows that the sender's clock is wrong. */
    public synchronized void add(Duration lifetime, long nowMillis) {
        if (!lifetime.isNegative() && lifetime.compareTo(LONGEST) < 0) {
            lastMillis.merge(lifetime.toSeconds(), nowMillis, Math::max);
        }
    }

    /** Returns when a message last came that would not survive this time. */
    public synchronized OptionalLong lastShorterThan(Duration time) {
        return lastMillis.headMap(time.toSeconds()).values().stream().mapToLong(Long::longValue).max();
    }
}
