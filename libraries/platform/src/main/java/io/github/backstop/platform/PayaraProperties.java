// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.PayaraBeans.get;
import static io.github.backstop.platform.PayaraBeans.text;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The properties of one of Payara's configuration beans. Payara decrypts a password alias at each read of its value,
 * which is slow on purpose, so a value is read only when it is needed, and once. Not thread safe.
 */
final class PayaraProperties {
    private final Map<String, Object> properties = new TreeMap<>();
    private final Map<String, String> values = new HashMap<>();

    PayaraProperties(Object bean) {
        ((List<?>) get(bean, "Property")).forEach(property -> properties.put(text(property, "Name"), property));
    }

    /** Includes those with an empty value, as which the admin console saves unused properties. */
    List<String> names() {
        return List.copyOf(properties.keySet());
    }

    String value(String name) {
        return values.computeIfAbsent(name, unread -> text(properties.get(name), "Value"));
    }

    /** Returns the wanted ones that are not empty, by name. */
    Map<String, String> read(Predicate<String> wanted) {
        Map<String, String> read = new TreeMap<>();
        properties.keySet().stream().filter(wanted).forEach(name -> read.put(name, value(name)));
        read.values().removeIf(String::isEmpty);
        return read;
    }
}
