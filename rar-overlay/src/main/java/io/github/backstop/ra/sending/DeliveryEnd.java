// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tells the sessions that a bean opens when its delivery and the delivery's transaction are over. */
public final class DeliveryEnd {
    private static final ThreadLocal<DeliveryEnd> CURRENT = new ThreadLocal<>();

    private final Set<Runnable> tasks = ConcurrentHashMap.newKeySet();
    private final Set<Supplier<Optional<Exception>>> checks = new HashSet<>();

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

    /** Whether this thread is in a delivery. */
    public static boolean isExpected() {
        return CURRENT.get() != null;
    }

    /** Has this thread's delivery, if it has one, fail with what the check finds when the bean has returned. */
    public static void checkAtReturn(Supplier<Optional<Exception>> check) {
        DeliveryEnd end = CURRENT.get();
        if (end != null) {
            end.checks.add(check);
        }
    }

    /** This thread's bean has returned or thrown. Returns why its message must not commit. */
    public static Optional<Exception> beanReturned() {
        DeliveryEnd end = CURRENT.get();
        if (end == null || end.checks.isEmpty()) {
            return Optional.empty();
        }
        List<Exception> faults = end.checks.stream().flatMap(check -> check.get().stream()).toList();
        end.checks.clear();
        return faults.stream().findFirst();
    }

    public void reach() {
        CURRENT.set(null);
        tasks.forEach(Runnable::run);
        tasks.clear();
    }
}
