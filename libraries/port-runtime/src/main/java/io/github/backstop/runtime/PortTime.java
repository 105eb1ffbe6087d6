// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The clock, the timer and the time limits of a port and of its consumers. The defaults are the system's. */
public interface PortTime extends PortScheduler {

    /** Returns the clock for times of day. It can be set back, so measure with {@link #nanos}. */
    default Clock clock() {
        return Clock.systemUTC();
    }

    /** As with {@link System#nanoTime}, only the difference between two values has a meaning. */
    default long nanos() {
        return System.nanoTime();
    }

    /** Returns {@link #nanos} in milliseconds. */
    default long millis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos());
    }

    /** Waits for a call on another thread. Returns false if the limit passes first, and lets the call go on. */
    default boolean completes(Future<?> call, Duration limit) throws ExecutionException, InterruptedException {
        try {
            call.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }
}
