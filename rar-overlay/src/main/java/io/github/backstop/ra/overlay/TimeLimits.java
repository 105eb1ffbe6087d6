// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.runtime.Activation;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;

/** How long a port waits for a consumer to open or close. A provider's calls cannot be interrupted. */
public final class TimeLimits {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private TimeLimits() { }

    /** Waits for connectTimeout. A stop waits behind the start, so it shortens the start's time to drainTimeout. */
    public static void awaitOpen(Future<?> opening, Activation activation)
            throws ExecutionException, InterruptedException, TimeoutException {
        long limit = activation.settings().connectTimeout().toSeconds();
        for (long left = limit; left > 0; left--) {
            if (activation.time().completes(opening, SECOND)) {
                return;
            }
            if (!activation.isCurrent()) {
                left = Math.min(left, activation.settings().drainTimeout().toSeconds());
            }
        }
        throw new TimeoutException("no answer within " + limit + " s (connectTimeout)");
    }

    /** At least a second, so that drainTimeout=0 still closes the handle first. */
    public static Duration toClose(PortSettings settings) {
        return settings.drainTimeout().isZero() ? SECOND : settings.drainTimeout();
    }

    /** Waits in the system's time, whatever time a port has. */
    public static boolean completes(Future<?> call, Duration limit) throws ExecutionException, InterruptedException {
        return AdapterTime.SYSTEM.completes(call, limit);
    }
}
