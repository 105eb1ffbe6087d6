// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import java.util.ArrayList;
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
    private final List<Runnable> unlessFailed = new ArrayList<>();
    private boolean sentInTransaction;
    private boolean sentOutside;

    /**
     * Why a message must not commit.
     *
     * @param hasReplied whether the bean has sent another message that the delivery's rollback does not undo
     */
    public record Unfinished(Exception cause, boolean hasReplied) { }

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

    /**
     * This thread has sent a message that waits for no local commit.
     *
     * @param inTransaction whether it belongs to one of the server's transactions
     */
    public static void noteSend(boolean inTransaction) {
        DeliveryEnd end = CURRENT.get();
        if (end != null) {
            end.sentInTransaction |= inTransaction;
            end.sentOutside |= !inTransaction;
        }
    }

    /** Runs a task, except in a delivery whose bean fails by itself. That bean takes none of its work for done. */
    static void unlessBeanFails(Runnable task) {
        DeliveryEnd end = CURRENT.get();
        if (end == null) {
            task.run();
        } else {
            end.unlessFailed.add(task);
        }
    }

    /**
     * This thread's bean has returned or thrown. Returns why its message must not commit.
     *
     * @param failed     whether the bean has thrown, rejected its message or asked for a rollback
     * @param transacted whether the delivery has a container transaction
     */
    public static Optional<Unfinished> beanReturned(boolean failed, boolean transacted) {
        DeliveryEnd end = CURRENT.get();
        if (end == null) {
            return Optional.empty();
        }
        Optional<Exception> fault = end.runChecks();
        if (failed) {
            end.unlessFailed.clear();
        }
        end.runUnlessFailed();
        boolean hasReplied = end.sentOutside || (end.sentInTransaction && !transacted);
        end.sentInTransaction = false; // a batch goes on with its next message
        end.sentOutside = false;
        return fault.map(cause -> new Unfinished(cause, hasReplied));
    }

    private Optional<Exception> runChecks() {
        if (checks.isEmpty()) {
            return Optional.empty();
        }
        List<Exception> faults = checks.stream().flatMap(check -> check.get().stream()).toList();
        checks.clear();
        return faults.stream().findFirst();
    }

    private void runUnlessFailed() {
        unlessFailed.forEach(Runnable::run);
        unlessFailed.clear();
    }

    public void reach() {
        CURRENT.set(null);
        runUnlessFailed();
        tasks.forEach(Runnable::run);
        tasks.clear();
    }
}
