// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.ra.support.AdapterMessage;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Puts a delivery's transaction back on its thread. Payara's interceptor for {@code @Transactional(REQUIRES_NEW)} does
 * not resume it when its own commit fails, and {@code afterDelivery} would find nothing to end. A rollback of the
 * message's branch alone would leave the bean's databases locked.
 */
final class LostTransaction {

    private static final String PAYARA_MANAGER = "java:appserver/TransactionManager";

    private LostTransaction() { }

    /** Returns the thread's transaction where the key is the transaction, as on Payara, and otherwise null. */
    static Transaction current(TransactionSynchronizationRegistry registry) {
        try {
            return registry != null && registry.getTransactionKey() instanceof Transaction current ? current : null;
        } catch (RuntimeException timedOut) {
            return null;
        }
    }

    /** Resumes it, marked for rollback. If that fails, the end of the delivery rolls back the message's branch. */
    @SuppressWarnings("BanJNDI") // the name is a constant
    static void takeBack(Transaction lost, String port) {
        try {
            TransactionManager manager = InitialContext.doLookup(PAYARA_MANAGER);
            try {
                if (manager.getTransaction() != null) { // the interceptor has failed before it ended its own
                    manager.rollback();
                }
            } finally {
                manager.resume(lost);
                manager.setRollbackOnly();
            }
        } catch (NamingException | InvalidTransactionException | SystemException | RuntimeException e) {
            AdapterMessage.PROVIDER_ERROR.debug(port, e);
        }
    }
}
