// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Some of Payara's members that work only together, resolved by their exact signatures.
 *
 * @param found   empty if one is missing
 * @param missing names that one
 */
record Members<T>(Optional<T> found, String missing) {

    static <T> Members<T> resolve(Callable<T> resolver) {
        try {
            return new Members<>(Optional.of(resolver.call()), "");
        } catch (Exception | LinkageError changed) {
            return new Members<>(Optional.empty(), Objects.requireNonNullElse(changed.getMessage(), "" + changed));
        }
    }

    /** Warns if one is missing, and returns whether all are there. */
    boolean check(Loss loss) {
        if (found.isEmpty()) {
            Product.PAYARA.warn(missing, loss);
        }
        return found.isPresent();
    }

    static Method method(Class<?> owner, Class<?> result, String name, Class<?>... parameters)
            throws NoSuchMethodException {
        Method method = owner.getMethod(name, parameters);
        if (!result.isAssignableFrom(method.getReturnType())) {
            throw new NoSuchMethodException(owner.getName() + '.' + name + " of type " + result.getName());
        }
        return method;
    }

    static Field field(Class<?> owner, Class<?> type, String name) throws NoSuchFieldException {
        for (Field field : owner.getFields()) {
            if (field.getName().equals(name) && field.getType() == type) {
                return field;
            }
        }
        throw new NoSuchFieldException(owner.getName() + '.' + name);
    }

    static Object call(Method method, Object target, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the server has failed in " + method.getName(), e);
        }
    }

    /** Returns null if the target is of a class without that field. */
    static Object read(Field field, Object target) {
        try {
            return field.getDeclaringClass().isInstance(target) ? field.get(target) : null;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the server hides " + field, e);
        }
    }

    static void write(Field field, Object target, Object value) {
        try {
            field.set(target, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the server hides " + field, e);
        }
    }
}
