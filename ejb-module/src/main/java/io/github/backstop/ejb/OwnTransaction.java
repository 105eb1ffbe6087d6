// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.naming.NamingException;

/**
 * A transaction that a message-driven bean begins itself. The container rolls back one that the bean leaves open, and
 * Payara then acknowledges the message all the same.
 */
final class OwnTransaction {
    private final BeanContext context;
    private final TransactionSynchronizationRegistry registry; // may be null

    OwnTransaction(BeanContext context, TransactionSynchronizationRegistry registry) {
        this.context = context;
        this.registry = registry;
    }

    /** Returns whether the thread has a transaction, whoever began it. */
    boolean isOpen() {
        return registry != null && registry.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
    }

    /** Calls the bean from outside a transaction. If it leaves one open, that is rolled back and the call fails. */
    Object endedBy(InvocationContext call) throws Exception {
        try {
            Object result = call.proceed();
            if (isOpen()) {
                throw new IllegalStateException("the bean returned without ending its transaction");
            }
            return result;
        } catch (Exception | Error failure) {
            rollBack(failure);
            throw failure;
        }
    }

    private void rollBack(Throwable failure) {
        try {
            if (isOpen()) {
                context.userTransaction().rollback();
            }
        } catch (NamingException | SystemException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }
}
