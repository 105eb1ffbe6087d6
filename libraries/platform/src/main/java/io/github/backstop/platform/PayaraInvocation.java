// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Payara's record of a bean's call. Why the commit failed is written there and to the log, but never thrown. */
public record PayaraInvocation(Object invocation) {
    static final Members<Field> FAILURE = Members.resolve(
            () -> Members.field(PayaraModules.type(PayaraCalls.EJB_CALL), Throwable.class, "exception"));
    private static final Callable<Object> UNKNOWN = () -> null;
    /** Looked up once, because each delivery asks. */
    private static final Callable<Object> CURRENT = lookUp();

    private static Callable<Object> lookUp() {
        try {
            Object manager = service(PrivateName.PAYARA_INVOCATIONS.type());
            Method method = PrivateName.PAYARA_INVOCATIONS.method();
            return () -> method.invoke(manager);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError anotherServer) {
            return UNKNOWN;
        }
    }

    static Object service(Class<?> type) throws ReflectiveOperationException {
        return PrivateName.PAYARA_LOCATOR.method(Class.class, Annotation[].class)
                .invoke(PrivateName.PAYARA_SERVICES.method().invoke(null), type, new Annotation[0]);
    }

    /** Ask before {@code afterDelivery}, which takes the call off the thread. Empty on other servers. */
    public static Optional<PayaraInvocation> current() {
        try {
            return Optional.ofNullable(CURRENT.call()).map(PayaraInvocation::new);
        } catch (Exception unavailable) {
            return Optional.empty();
        }
    }

    /** Returns whether the server says that this thread is in no call; false if it cannot be asked. */
    public static boolean isMissing() {
        try {
            return !CURRENT.equals(UNKNOWN) && CURRENT.call() == null;
        } catch (Exception unavailable) {
            return false;
        }
    }

    /** Ask after {@code afterDelivery}. */
    public Optional<Throwable> failure() {
        return FAILURE.found().map(field -> (Throwable) Members.read(field, invocation));
    }
}
