// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Calls the getters of exceptions by name, because their classes belong to the application's class loader. */
public final class Getters {
    /**
     * Most lookups miss, and each miss costs an exception. The values have only the JDK's types, so that they do not
     * keep an undeployed adapter's class loader.
     */
    private static final ClassValue<Map<String, Optional<Method>>> FOUND = new ClassValue<>() {
        @Override
        protected Map<String, Optional<Method>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private Getters() {
    }

    /** Returns null if the exception has no such public getter, or if the getter fails. */
    public static Object call(Throwable thrown, String getter) {
        Class<?> type = thrown.getClass();
        try {
            Optional<Method> method = FOUND.get(type).computeIfAbsent(getter, name -> find(type, name));
            return method.isPresent() ? method.get().invoke(thrown) : null;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError faultyGetter) {
            return null;
        }
    }

    private static Optional<Method> find(Class<?> type, String getter) {
        try {
            return Optional.of(type.getMethod(getter));
        } catch (NoSuchMethodException none) {
            return Optional.empty();
        }
    }
}
