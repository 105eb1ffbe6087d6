// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import java.time.Duration;

/** The pauses between the probes of a stalled port: a quarter of a second, doubling up to ten. Not thread safe. */
public final class Backoff {
    private static final long FIRST_MILLIS = 250;
    private static final long LONGEST_MILLIS = 10_000;

    private long millis = FIRST_MILLIS;

    public Duration next() {
        Duration pause = Duration.ofMillis(millis);
        millis = Math.min(2 * millis, LONGEST_MILLIS);
        return pause;
    }

    public void reset() {
        millis = FIRST_MILLIS;
    }
}
