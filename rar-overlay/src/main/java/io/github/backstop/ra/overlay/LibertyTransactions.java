// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.ServerTransactions;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** Commits a move on Open Liberty, which rolls back any delivery in which the bean was not called. */
public final class LibertyTransactions {
    private LibertyTransactions() {
    }

    /** Returns a UserTransaction for the adapter's threads, which have no java:comp; empty on other servers. */
    public static Optional<UserTransaction> userTransaction() {
        // TransactionManager has every method of UserTransaction
        Optional<TransactionManager> liberty = ServerTransactions.libertyManager(TransactionManager.class);
        return liberty.map(manager -> (UserTransaction) Proxy.newProxyInstance(
                LibertyTransactions.class.getClassLoader(), new Class<?>[] {UserTransaction.class},
                (proxy, method, arguments) -> {
                    try {
                        Method target = method.getDeclaringClass() == Object.class ? method
                                : TransactionManager.class.getMethod(method.getName(), method.getParameterTypes());
                        return target.invoke(manager, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    /**
     * Ends a delivery that did not reach the bean, and commits its transaction. Liberty's container is given an empty
     * transaction to roll back; the real one is then committed by Liberty's transaction manager, and logged as usual.
     */
    static void commitWithoutBean(MessageEndpoint endpoint) throws ResourceException {
        TransactionManager manager = ServerTransactions.libertyManager(TransactionManager.class).orElse(null);
        try {
            if (manager == null || manager.getStatus() != Status.STATUS_ACTIVE) {
                endpoint.afterDelivery();
                return;
            }
            Transaction delivery = manager.suspend();
            try {
                manager.begin();
                endpoint.afterDelivery();
                manager.resume(delivery);
            } catch (NotSupportedException | InvalidTransactionException | SystemException | ResourceException
                    | RuntimeException e) {
                delivery.rollback();
                throw e;
            }
            manager.commit();
        } catch (NotSupportedException | InvalidTransactionException | SystemException | RollbackException
                | HeuristicMixedException | HeuristicRollbackException e) {
            throw new ResourceException("the transaction of the move did not commit: " + e, e);
        }
    }
}
