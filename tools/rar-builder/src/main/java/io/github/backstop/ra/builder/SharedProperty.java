// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.builder;

import io.github.backstop.port.config.PortProperties;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code maxSequentialDeliveryFailures}, which IBM's activation specification has with the same meaning as the port.
 * The port takes the value and the provider keeps its default, so that only one of them stops delivery.
 */
final class SharedProperty {
    static final String NAME = PortProperties.MAX_SEQUENTIAL_DELIVERY_FAILURES.name();
    private static final String SETTER = "set" + Character.toUpperCase(NAME.charAt(0)) + NAME.substring(1);

    private SharedProperty() { }

    /** Returns the source of setters that replace the provider's, or an empty string if it has none. */
    static String setters(Class<?> spec) {
        List<Method> setters = Arrays.stream(spec.getMethods())
                .filter(method -> method.getName().equals(SETTER) && method.getParameterCount() == 1).toList();
        String source = setters.stream().map(SharedProperty::override).sorted().collect(Collectors.joining());
        if (setters.isEmpty() || setters.stream().anyMatch(method -> method.getParameterTypes()[0] == String.class)) {
            return source;
        }
        return source + """

                    public void %s(String value) {
                        put("%s", value);
                    }
                """.formatted(SETTER, NAME);
    }

    private static String override(Method setter) {
        String exceptions = Arrays.stream(setter.getExceptionTypes()).map(Class::getCanonicalName)
                .collect(Collectors.joining(", "));
        return """

                    @Override
                    public void %1$s(%2$s value) %3$s {
                        if (port == null) { // the provider's constructor is setting its default
                            super.%1$s(value);
                        } else {
                            put("%4$s", java.util.Objects.toString(value, null));
                        }
                    }
                """.formatted(SETTER, setter.getParameterTypes()[0].getCanonicalName(),
                exceptions.isEmpty() ? "" : "throws " + exceptions, NAME);
    }
}
