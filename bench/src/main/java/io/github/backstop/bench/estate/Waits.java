// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.estate;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits without using much of the processor. */
final class Waits {
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration STEP = Duration.ofMillis(10);

    private Waits() {
    }

    static void until(String what, BooleanSupplier condition) {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("waited " + PATIENCE.toMinutes() + " minutes until " + what);
            }
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    static void pause(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        until("a pause ends", () -> System.nanoTime() - end >= 0);
    }
}
