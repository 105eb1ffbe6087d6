// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the attributes and properties of Payara's configuration beans. */
final class PayaraBeans {

    private PayaraBeans() { }

    /** The beans are proxies, and their interfaces lie in modules that an adapter cannot see. */
    static Stream<?> ofKind(List<?> resources, String kind) {
        return resources.stream().filter(resource -> Arrays.stream(resource.getClass().getInterfaces())
                .anyMatch(type -> type.getSimpleName().equals(kind)));
    }

    static String property(Object bean, String name) {
        return ((List<?>) get(bean, "Property")).stream().filter(one -> text(one, "Name").equalsIgnoreCase(name))
                .map(one -> text(one, "Value")).findFirst().orElse("");
    }

    static String text(Object bean, String attribute) {
        return Objects.toString(get(bean, attribute), "");
    }

    static Object get(Object bean, String attribute) {
        try {
            return bean.getClass().getMethod("get" + attribute).invoke(bean);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + attribute + ": " + e, e);
        }
    }
}
