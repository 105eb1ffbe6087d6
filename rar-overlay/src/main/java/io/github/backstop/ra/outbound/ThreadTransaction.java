// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The calling thread's transaction, as the server sees it.
 *
 * @param key identifies the transaction; null if there is none
 */
record ThreadTransaction(State state, Object key) {
    static final ThreadTransaction UNKNOWN = new ThreadTransaction(State.UNKNOWN, null);
    static final ThreadTransaction NONE = new ThreadTransaction(State.NONE, null);

    /** UNKNOWN means that there is no registry to ask. */
    enum State { UNKNOWN, NONE, RUNNING, ROLLED_BACK }

    static ThreadTransaction of(TransactionSynchronizationRegistry registry) {
        return of(registry.getTransactionStatus(), registry::getTransactionKey);
    }

    static ThreadTransaction of(TransactionManager manager) {
        try {
            Transaction running = manager.getTransaction();
            return running == null ? NONE : of(running.getStatus(), () -> running);
        } catch (SystemException e) {
            throw new IllegalStateException("the server cannot tell this thread's transaction", e);
        }
    }

    private static ThreadTransaction of(int status, Supplier<Object> key) {
        return switch (status) {
            // an afterCompletion callback may still see the committed transaction, but cannot take part in it
            case Status.STATUS_NO_TRANSACTION, Status.STATUS_COMMITTED -> NONE;
            case Status.STATUS_ROLLING_BACK, Status.STATUS_ROLLEDBACK ->
                    new ThreadTransaction(State.ROLLED_BACK, key.get());
            default -> new ThreadTransaction(State.RUNNING, key.get());
        };
    }

    boolean exists() {
        return state == State.RUNNING || state == State.ROLLED_BACK;
    }

    /** False unless the server's key is the transaction itself. */
    boolean hasStatus(int status) {
        return hasStatus(key, status);
    }

    static boolean hasStatus(Object key, int status) {
        try {
            return key instanceof Transaction running && running.getStatus() == status;
        } catch (SystemException unknown) {
            return false;
        }
    }

    boolean isSameAs(ThreadTransaction other) {
        return exists() == other.exists() && Objects.equals(key, other.key);
    }
}
