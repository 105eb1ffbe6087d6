// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;

/** Closes a consumer and waits for its deliveries, both within one drainTimeout. Run it outside the port's lock. */
record Drain(GuardedState guarded) {

    /** Beyond drainTimeout, for the delegate to close. */
    private static final Duration CLOSE_GRACE = Duration.ofSeconds(5);
    /** Within what a closing port waits beyond drainTimeout. */
    private static final Duration PUT_BACKS_AT_SHUTDOWN = Duration.ofSeconds(3);

    void run(Runnable close, IntSupplier active) {
        long began = System.nanoTime();
        close.run();
        Duration drainTimeout = guarded.read(guarded::settings).drainTimeout();
        int running = guarded.awaitDeliveries(drainTimeout.minusNanos(System.nanoTime() - began), active);
        if (running > 0) {
            new PortLog().write(PortMessage.DRAIN_TIMED_OUT, guarded.identity.name(), running,
                    drainTimeout.toSeconds());
        } else if (guarded.read(guarded.deliveries::hasBarredBeans)) {
            // The last session puts messages back after its delivery, and the server must not end first.
            guarded.deliveries.record.putBacks().awaitWorkers(PUT_BACKS_AT_SHUTDOWN);
        }
    }

    /** Has the port's work done, and waits for a drain among it. A thread inside a delivery does not wait. */
    void await(CompletableFuture<?> drained) {
        if (guarded.read(guarded.deliveries::isOnCurrentThread)) {
            guarded.work.run();
            return;
        }
        guarded.work.runHere();
        Duration longest = guarded.read(guarded::settings).drainTimeout().plus(CLOSE_GRACE);
        try {
            drained.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // the gate is closed; what still runs ends by itself, and the stop has logged how many
        }
    }
}
