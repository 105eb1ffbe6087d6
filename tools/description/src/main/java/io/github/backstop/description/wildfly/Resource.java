// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.write.Quoting;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A resource of WildFly's management model.
 *
 * @param attributes   with their values as the command line spells them
 * @param propertyType of its children that each hold one value, such as {@code config-properties}
 * @param properties   those children, with their values as plain text
 */
record Resource(String address, Map<String, String> attributes, String propertyType, Map<String, String> properties) {

    Resource(String address, Map<String, String> attributes) {
        this(address, attributes, "", Map.of());
    }

    /** Returns a name or value that the command line takes as one word. */
    static String word(String text) {
        return text.matches("[\\w.-]+") ? text : Quoting.cli(text);
    }

    static String write(String address, String attribute, String spelt) {
        return address + (spelt == null ? ":undefine-attribute(name=" + attribute + ")"
                : ":write-attribute(name=" + attribute + ", value=" + spelt + ")");
    }

    /** Returns the operations that create it. */
    List<String> add() {
        List<String> lines = new ArrayList<>();
        lines.add(address + ":add(" + attributes.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue())
                .collect(Collectors.joining(", ")) + ")");
        properties.forEach((name, value) -> lines.add(addProperty(name, value)));
        return lines;
    }

    String remove() {
        return address + ":remove";
    }

    String addProperty(String name, String value) {
        return property(name) + ":add(value=" + Quoting.cli(value) + ")";
    }

    String removeProperty(String name) {
        return property(name) + ":remove";
    }

    private String property(String name) {
        return address + "/" + propertyType + "=" + word(name);
    }

    Resource withProperties(Map<String, String> others) {
        return new Resource(address, attributes, propertyType, others);
    }

    /** Returns the operations that make this of an earlier form. Attributes that neither form has stay. */
    List<String> changesFrom(Resource before) {
        List<String> lines = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>(attributes.keySet());
        names.addAll(before.attributes.keySet());
        names.stream().filter(name -> !Objects.equals(attributes.get(name), before.attributes.get(name)))
                .forEach(name -> lines.add(write(address, name, attributes.get(name))));
        // Some types of property cannot be written.
        before.properties.forEach((name, value) -> {
            if (!value.equals(properties.get(name))) {
                lines.add(removeProperty(name));
            }
        });
        properties.forEach((name, value) -> {
            if (!value.equals(before.properties.get(name))) {
                lines.add(addProperty(name, value));
            }
        });
        return lines;
    }
}
