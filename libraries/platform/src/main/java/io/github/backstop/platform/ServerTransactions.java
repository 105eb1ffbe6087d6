// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What the servers' transaction managers reveal only in their own ways. */
public final class ServerTransactions {
    private static final Optional<Method> LIBERTY_FACTORY = libertyFactory();
    /** A chain of causes can be a ring. */
    private static final int DEEPEST = 30;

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

    /** Liberty reveals a timeout only by where its exception was thrown. Takes null too. */
    public static boolean reportsTimeout(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(DEEPEST)
                .flatMap(cause -> Arrays.stream(cause.getStackTrace()).limit(1))
                .anyMatch(frame -> frame.getMethodName().equals(PrivateName.LIBERTY_TIMEOUT.member()));
    }

    /**
     * Payara and GlassFish give resources no timeout, but their transaction key is the transaction, which knows.
     *
     * @param key may be null
     */
    public static boolean isExpired(Object key) {
        try {
            return key != null && PrivateName.PAYARA_TIMEOUT.call(key) instanceof Integer remaining && remaining < 0;
        } catch (ReflectiveOperationException | RuntimeException anotherServer) {
            return false;
        }
    }
}
