// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits for the message that had stopped a port, which comes first and is likely to stop it again at once. The ports of
 * one request share the time, or each slow bean would hold up the start of the others. Not thread safe.
 */
public final class FirstDeliveries {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration STEP = Duration.ofMillis(50);

    private long nanosLeft = PATIENCE.toNanos();

    /** Call it when the port has been started. */
    public void await(Ports ports, PortView beforeStart) {
        long began = System.nanoTime();
        while (beforeStart.hasMessageInItsWay() && System.nanoTime() - began < nanosLeft
                && isUndecided(ports.view(beforeStart.name()), beforeStart)) {
            LockSupport.parkNanos(STEP.toNanos());
        }
        nanosLeft -= System.nanoTime() - began;
    }

    private static boolean isUndecided(PortView now, PortView beforeStart) {
        return now.committed() <= beforeStart.committed() && (now.isStarted() || now.condition().isChanging());
    }
}
