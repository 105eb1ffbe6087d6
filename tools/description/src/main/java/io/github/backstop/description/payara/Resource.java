// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.Attribute.MAXIMUM_SIZE;
import static io.github.backstop.description.payara.Attribute.STEADY_SIZE;

import io.github.backstop.description.write.Quoting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** An element below {@code resources} in domain.xml, and the commands that create, change and delete it. */
record Resource(ResourceType type, String name, Map<Attribute, String> attributes, Map<String, String> properties) {

    /** A server's own value for one of these goes when the file no longer has one. */
    private static final List<Attribute> OPTIONAL = List.of(MAXIMUM_SIZE, Attribute.ISOLATION, Attribute.OBJECT_CLASS);

    String attribute(Attribute attribute) {
        return attributes.getOrDefault(attribute, attribute.defaultValue);
    }

    Resource withValues(UnaryOperator<String> spelling) {
        Map<String, String> spelt = new LinkedHashMap<>(properties);
        spelt.replaceAll((property, value) -> spelling.apply(value));
        return new Resource(type, name, attributes, spelt);
    }

    /** Returns a JDBC pool's table for validation, or an empty text if it validates otherwise or not at all. */
    String validationTable() {
        boolean byTable = attribute(Attribute.VALIDATES).equals("true")
                && attribute(Attribute.VALIDATION_METHOD).equals("table");
        return byTable ? attribute(Attribute.VALIDATION_TABLE) : "";
    }

    List<String> creation() {
        List<String> words = new ArrayList<>(List.of(type.command("create")));
        attributes.forEach((attribute, value) -> words.addAll(attribute.option(value)));
        if (!properties.isEmpty()) {
            words.addAll(List.of("--property", Quoting.properties(properties)));
        }
        return Asadmin.command(words, name);
    }

    List<String> deletion() {
        return Asadmin.command(List.of(type.command("delete")), name);
    }

    /** Returns the operands of {@code set} that make the stored resource this one, and keep its other attributes. */
    List<String> assignments(Resource stored) {
        // A dot in the resource's name must have no backslash, but one in a property's name must.
        String prefix = "resources." + type.element + "." + name + ".";
        List<String> assignments = new ArrayList<>();
        changedAttributes(stored).forEach((attribute, value) ->
                assignments.add(prefix + attribute.xmlName + "=" + value));
        changedProperties(stored).forEach((property, value) ->
                assignments.add(prefix + "property." + property.replace(".", "\\.") + "=" + value));
        return assignments;
    }

    /** Payara validates the pool after each assignment, so each comes after those that it needs. */
    private Map<Attribute, String> changedAttributes(Resource stored) {
        Map<Attribute, String> changed = new LinkedHashMap<>();
        if (isLarger(stored.attribute(STEADY_SIZE), attribute(MAXIMUM_SIZE))) {
            changed.put(STEADY_SIZE, "0");
        }
        if (validationTable().isEmpty() && !stored.validationTable().isEmpty()) {
            changed.put(Attribute.VALIDATES, "false");
        }
        List<Attribute> compared = new ArrayList<>(attributes.keySet());
        Collections.reverse(compared);
        compared.remove(STEADY_SIZE);
        compared.addAll(OPTIONAL);
        for (Attribute attribute : compared) {
            if (!attribute(attribute).equals(stored.attribute(attribute))) {
                changed.put(attribute, attribute(attribute));
            }
        }
        return changed;
    }

    private static boolean isLarger(String size, String other) {
        return size.matches("\\d{1,9}") && other.matches("\\d{1,9}")
                && Integer.parseInt(size) > Integer.parseInt(other);
    }

    /** An empty value removes a property. Payara's setters ignore the case of its name, and {@code set} does not. */
    private Map<String, String> changedProperties(Resource stored) {
        Map<String, String> missing = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        missing.putAll(properties);
        Map<String, String> changed = new LinkedHashMap<>();
        stored.properties.forEach((property, old) -> {
            String value = missing.containsKey(property) ? missing.remove(property) : "";
            if (!value.equals(old)) {
                changed.put(property, value);
            }
        });
        changed.putAll(missing);
        return changed;
    }
}
