// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import java.lang.reflect.Method;
import java.util.Optional;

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

    public static boolean isLiberty() {
        return LIBERTY_FACTORY.isPresent();
    }

    /** Takes the class of Jakarta's TransactionManager. Empty on other servers. */
    public static <T> Optional<T> libertyManager(Class<T> type) {
        return LIBERTY_FACTORY.map(factory -> {
            try {
                return factory.invoke(null);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Liberty's transaction manager is not available", e);
            }
        }).filter(type::isInstance).map(type::cast);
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
