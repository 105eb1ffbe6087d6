// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.sending;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells the sessions that a bean opens when its delivery and the delivery's transaction are over. */
public final class DeliveryEnd {
    private static final ThreadLocal<DeliveryEnd> CURRENT = new ThreadLocal<>();

    private final Set<Runnable> tasks = ConcurrentHashMap.newKeySet();

    private DeliveryEnd() { }

    /** The same thread must call {@link #reach}. */
    public static DeliveryEnd expect() {
        DeliveryEnd end = new DeliveryEnd();
        CURRENT.set(end);
        return end;
    }

    /** Runs a task after this thread's delivery, if it has one. Returns what cancels the task. */
    public static Runnable schedule(Runnable task) {
        DeliveryEnd end = CURRENT.get();
        if (end == null) {
            return () -> { };
        }
        end.tasks.add(task);
        return () -> end.tasks.remove(task);
    }

    public void reach() {
        CURRENT.set(null);
        tasks.forEach(Runnable::run);
        tasks.clear();
    }
}
