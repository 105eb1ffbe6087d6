// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.time.Duration;
import java.util.Optional;

/**
 * The retry of a message that has failed slowly, as by a timeout. Nothing can pass while it has the port's one session,
 * so it gives way to messages that would expire meanwhile. Times are those of a monotonic clock.
 *
 * @param tookMillis the message's slowest failure
 */
public record SlowRetry(long tookMillis, ShortLifetimes lifetimes) {

    private static final long SLOW_MILLIS = 1_000;
    /** After the retry, a message must still be seen and delivered. */
    private static final long TO_PASS_MILLIS = 2_000;
    /** If no short-lived message has come for so many times the retry's duration, one is unlikely during the retry. */
    private static final int QUIET_TIMES = 10;

    /** Returns empty unless a message with this id has failed slowly. */
    public static Optional<SlowRetry> of(FailureRecord record, String id) {
        long took = record.states().slowestMillis(id).orElse(0);
        return took < SLOW_MILLIS ? Optional.empty() : Optional.of(new SlowRetry(took, record.lifetimes()));
    }

    /** Returns how long a message must live to survive the retry. */
    public long blocksMillis() {
        return tookMillis + TO_PASS_MILLIS;
    }

    /** Returns until when a message is likely to arrive that would not survive the retry. */
    public long riskyUntilMillis() {
        return lifetimes.lastShorterThan(Duration.ofMillis(blocksMillis())).stream()
                .map(came -> came + QUIET_TIMES * tookMillis).findAny().orElse(Long.MIN_VALUE);
    }
}
