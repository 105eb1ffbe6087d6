// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Recognises exceptions that the server, not the bean, threw from {@code onMessage}. WildFly refuses calls to a bean
 * that is being undeployed before its transaction interceptor runs, and then commits the get of an unseen message.
 */
public final class ServerFailures {
    private static final List<String> SERVER_PACKAGES = List.of("jakarta.ejb.", "org.jboss.as.",
            "org.jboss.invocation.", "org.wildfly.");
    private static final Set<String> UNDEPLOYING = Set.of(PrivateName.WILDFLY_BEAN_UNAVAILABLE.simpleName(),
            PrivateName.WILDFLY_BEAN_STOPPED.simpleName());
    private static final long POLL_MILLIS = 50;
    private static final long LONGEST_WAIT_MILLIS = 30_000;

    private ServerFailures() { }

    /** Other exceptions may be application exceptions, after which the transaction is meant to commit. */
    public static boolean mustRollBack(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        if (isFromEndpointProxy(thrown, frames) && CheckedExceptions.mustRollBack(thrown.getCause())) {
            return true;
        }
        return thrown instanceof Error || isUndeploying(thrown) || isServerClass(thrown.getClass().getName())
                || (frames.length > 0 && isServerClass(frames[0].getClassName()));
    }

    /** A proxy that the bean has called throws the same class, which is then an unchecked exception of the bean. */
    private static boolean isFromEndpointProxy(Throwable thrown, StackTraceElement[] frames) {
        if (thrown.getClass() != UndeclaredThrowableException.class) {
            return false;
        }
        return frames.length == 0 || frames[0].getMethodName().equals("onMessage");
    }

    private static boolean isServerClass(String name) {
        return SERVER_PACKAGES.stream().anyMatch(name::startsWith);
    }

    public static boolean isUndeploying(Throwable thrown) {
        return UNDEPLOYING.contains(thrown.getClass().getSimpleName());
    }

    /** Holds the refused message: redelivering it at once would use up its backout threshold within milliseconds. */
    public static void awaitDeactivation(BooleanSupplier active) {
        try {
            for (long waited = 0; waited < LONGEST_WAIT_MILLIS && active.getAsBoolean(); waited += POLL_MILLIS) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
