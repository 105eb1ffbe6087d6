// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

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
    /** Part of Liberty's application API; other servers do not have it. */
    private static final Optional<Method> FACTORY = factory("com.ibm.tx.jta.TransactionManagerFactory");

    private LibertyTransactions() {
    }

    private static Optional<Method> factory(String name) {
        try {
            return Optional.of(Class.forName(name).getMethod("getTransactionManager"));
        } catch (ClassNotFoundException | NoSuchMethodException | LinkageError otherServer) {
            return Optional.empty();
        }
    }

    private static Optional<TransactionManager> manager() {
        return FACTORY.map(factory -> {
            try {
                return factory.invoke(null) instanceof TransactionManager manager ? manager : null;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Liberty's transaction manager is not available", e);
            }
        });
    }

    /** Returns a UserTransaction for the adapter's threads, which have no java:comp; empty on other servers. */
    public static Optional<UserTransaction> userTransaction() {
        // TransactionManager has every method of UserTransaction
        return manager().map(manager -> (UserTransaction) Proxy.newProxyInstance(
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
        TransactionManager manager = manager().orElse(null);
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
