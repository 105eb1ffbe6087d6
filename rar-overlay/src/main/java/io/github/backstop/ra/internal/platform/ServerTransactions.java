// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.platform;

import io.github.backstop.port.internal.platform.PrivateName;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.lang.reflect.Method;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** What the servers' transaction managers reveal only in their own ways. */
public final class ServerTransactions {
    private static final Optional<Method> LIBERTY_FACTORY = libertyFactory();

    private ServerTransactions() { }

    private static Optional<Method> libertyFactory() {
        try {
            return Optional.of(PrivateName.LIBERTY_TRANSACTIONS.method());
        } catch (ReflectiveOperationException | LinkageError otherServer) {
            return Optional.empty();
        }
    }

    /** Empty on other servers. */
    public static Optional<TransactionManager> libertyManager() {
        return LIBERTY_FACTORY.map(factory -> {
            try {
                return factory.invoke(null) instanceof TransactionManager manager ? manager : null;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Liberty's transaction manager is not available", e);
            }
        });
    }

    /**
     * Returns the thread's transaction where a resource that is enlisted in it directly is recovered like one of a
     * pool: on Payara, whose key is the transaction, and on WildFly. Liberty would not know how to recover it.
     *
     * @param key of the transaction; may be null
     */
    public static Optional<Transaction> enlisting(Object key) {
        if (key == null || LIBERTY_FACTORY.isPresent()) {
            return Optional.empty();
        } else if (key instanceof Transaction transaction) {
            return Optional.of(transaction);
        }
        try {
            return WildFly.MANAGER.isEmpty() ? Optional.empty()
                    : Optional.ofNullable(WildFly.MANAGER.get().getTransaction());
        } catch (SystemException e) {
            return Optional.empty();
        }
    }

    /** Looked up at first use, when the server has started. */
    private static final class WildFly {
        static final Optional<TransactionManager> MANAGER = lookUp();

        @SuppressWarnings("BanJNDI") // the name is a constant of the server
        private static Optional<TransactionManager> lookUp() {
            try {
                return InitialContext.doLookup("java:jboss/TransactionManager") instanceof TransactionManager manager
                        ? Optional.of(manager) : Optional.empty();
            } catch (NamingException | RuntimeException otherServer) {
                return Optional.empty();
            }
        }
    }

    /** Liberty reveals a timeout only in the text of its exception. */
    public static boolean saysTimedOut(String failure) {
        return failure.contains("Transaction is ended due to timeout");
    }

    /**
     * Payara and GlassFish give resources no timeout, but their transaction key is the transaction, which knows.
     * Payara Server hides that class from an adapter, so it cannot be checked at start.
     *
     * @param key may be null
     */
    public static boolean isExpired(Object key) {
        try {
            return key != null && key.getClass().getMethod("getRemainingTimeout")
                    .invoke(key) instanceof Integer remaining && remaining < 0;
        } catch (ReflectiveOperationException | RuntimeException anotherServer) {
            return false;
        }
    }
}
