// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps background work alive while a bean has filled the heap. A catch block of the task's own is not enough, because
 * logging the error needs memory too.
 */
public final class FullHeap {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private FullHeap() { }

    /** Returns a task that starts again after each OutOfMemoryError, unless its thread was interrupted. */
    public static Runnable retrying(Runnable repeatable) {
        return () -> {
            do {
                try {
                    repeatable.run();
                    return;
                } catch (OutOfMemoryError full) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } while (!Thread.currentThread().isInterrupted());
        };
    }
}
