// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.annotation.Annotation;

/**
 * Judges a checked exception that leaves {@code onMessage}, as one from an interceptor or from Kotlin can. The method
 * declares none, but Payara and GlassFish take each for an application exception, and commit. See Enterprise Beans 4.0,
 * 9.2.1. A declaration in {@code ejb-jar.xml} cannot be seen from here, so only the annotation counts.
 */
public final class CheckedExceptions {
    private static final String APPLICATION_EXCEPTION = "jakarta.ejb.ApplicationException";

    private CheckedExceptions() { }

    /** Returns whether it is checked, and no application exception without rollback. Returns false for null. */
    public static boolean mustRollBack(Throwable thrown) {
        if (thrown == null || thrown instanceof RuntimeException || thrown instanceof Error) {
            return false;
        }
        for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
            for (Annotation annotation : type.getDeclaredAnnotations()) {
                if (annotation.annotationType().getName().equals(APPLICATION_EXCEPTION)) {
                    return !letsCommit(annotation, type == thrown.getClass());
                }
            }
        }
        return true;
    }

    private static boolean letsCommit(Annotation annotation, boolean onOwnClass) {
        try {
            boolean applies = onOwnClass || isSet(annotation, "inherited");
            return applies && !isSet(annotation, "rollback");
        } catch (ReflectiveOperationException unreadable) {
            return false; // a rollback keeps the message
        }
    }

    /** Uses reflection, because this library also runs where there is no EJB API. */
    private static boolean isSet(Annotation annotation, String element) throws ReflectiveOperationException {
        return (Boolean) annotation.annotationType().getMethod(element).invoke(annotation);
    }
}
