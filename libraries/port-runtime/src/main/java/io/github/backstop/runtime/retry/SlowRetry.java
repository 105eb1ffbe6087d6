// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.time.Duration;

/**
 * The retry of a message, which is slow if the message has failed slowly, as by a timeout. Nothing can pass while it
 * has the port's one session, so it gives way to messages that would expire meanwhile. Times are those of a monotonic
 * clock.
 *
 * @param tookMillis the message's slowest failure
 */
public record SlowRetry(long tookMillis, ShortLifetimes lifetimes) {

    /** A message with less time than this must not wait, as it has yet to be seen and a consumer opened for it. */
    public static final long TO_PASS_MILLIS = 2_000;

    /** It takes no time unless a message with this id has failed. */
    public static SlowRetry of(FailureRecord record, String id) {
        return new SlowRetry(record.states().slowestMillis(id).orElse(0), record.lifetimes());
    }

    /** Returns how long a message must live to survive the retry. A quick one endangers only the shortest lives. */
    public long blocksMillis() {
        return tookMillis + Math.min(tookMillis, TO_PASS_MILLIS);
    }

    /** Returns until when a message is likely to arrive that would not survive the retry. */
    public long riskyUntilMillis() {
        return lifetimes.lastShorterThan(Duration.ofMillis(blocksMillis())).stream()
                .map(came -> came + ShortLifetimes.QUIET_TIMES * tookMillis).findAny().orElse(Long.MIN_VALUE);
    }
}
