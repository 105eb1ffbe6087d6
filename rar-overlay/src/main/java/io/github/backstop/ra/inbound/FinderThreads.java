// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.support.OwnThreads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The finders' threads. A browse cannot be cancelled, so a finder outlives the stop of its port, and then closes the
 * port's connection. The adapter's stop waits for that, because the server may close its class loader next.
 */
public final class FinderThreads {
    /** A little longer than a finder's longest browse. */
    private static final Duration PATIENCE = Duration.ofSeconds(6);
    private static final Map<Thread, DeliveryLoop> RUNNING = new ConcurrentHashMap<>();

    private FinderThreads() { }

    static void start(DeliveryLoop loop, Runnable search) {
        Thread thread = OwnThreads.create("finder", loop.source().port(), () -> {
            try {
                search.run();
            } finally {
                RUNNING.remove(Thread.currentThread());
            }
        });
        RUNNING.put(thread, loop);
        try {
            thread.start();
        } catch (OutOfMemoryError noNativeThread) {
            RUNNING.remove(thread);
            throw noNativeThread;
        }
    }

    /** Waits for the finders of closed loops. One that hangs on a silent network is left behind. */
    public static void awaitClosed() {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try {
            for (Map.Entry<Thread, DeliveryLoop> finder : Map.copyOf(RUNNING).entrySet()) {
                if (!finder.getValue().isOpen()) {
                    TimeUnit.NANOSECONDS.timedJoin(finder.getKey(), deadline - System.nanoTime());
                    RUNNING.remove(finder.getKey()); // so that a hung one delays no later stop
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
