// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** An object of a server whose class the adapter cannot see. */
record ServerObject(Object value) {

    /** Calls a public method that has no parameters. */
    ServerObject get(String method) throws ReflectiveOperationException {
        return new ServerObject(value.getClass().getMethod(method).invoke(value));
    }

    /** Reads a field that the object's own class declares. */
    ServerObject field(String name) throws ReflectiveOperationException {
        Field field = value.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return new ServerObject(field.get(value));
    }

    /** Returns the bean behind an endpoint factory. GlassFish has renamed that field, so it is found by its type. */
    ServerObject beanDescriptor() throws ReflectiveOperationException {
        String type = "EjbMessageBeanDescriptor";
        return field(Stream.of(value.getClass().getDeclaredFields())
                .filter(field -> field.getType().getSimpleName().equals(type)).findFirst()
                .orElseThrow(() -> new NoSuchFieldException(type)).getName());
    }

    /** Returns an empty string for null. */
    String text(String method) throws ReflectiveOperationException {
        return Objects.toString(get(method).value, "");
    }

    List<ServerObject> list(String method) throws ReflectiveOperationException {
        return ((Collection<?>) get(method).value).stream().map(ServerObject::new).toList();
    }

    boolean hasClassOf(ServerObject other) {
        return value.getClass() == other.value.getClass();
    }
}
