// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How one WebSphere attribute becomes an adapter property.
 *
 * @param property empty if the adapter has none
 * @param names    its spellings in WebSphere: on a factory, on an activation specification, as a custom property
 * @param defaults values that need not be carried over
 * @param values   translations by lower-case value; if there are any, other values are left for the report
 */
record Rule(String property, List<String> names, List<String> defaults, Map<String, String> values) {

    /** A property that WebSphere knows by the same name, and perhaps by others. */
    static Rule carry(String property, String... otherNames) {
        return new Rule(property, Stream.concat(Stream.of(property), Stream.of(otherNames)).toList(), List.of(),
                Map.of());
    }

    /** An attribute without an equivalent. It is reported unless it has one of these values. */
    static Rule expect(String name, String... defaults) {
        return new Rule("", List.of(name), List.of(defaults), Map.of());
    }

    Rule unless(String... defaultValues) {
        return new Rule(property, names, List.of(defaultValues), values);
    }

    /** Translates a value. The adapter's own spelling is accepted too. */
    Rule map(String from, String to) {
        Map<String, String> more = new HashMap<>(values);
        more.put(from.toLowerCase(Locale.ROOT), to);
        more.put(to.toLowerCase(Locale.ROOT), to);
        return new Rule(property, names, defaults, more);
    }

    static Map<String, String> apply(List<Rule> rules, Attributes attributes) {
        Map<String, String> properties = new LinkedHashMap<>();
        rules.forEach(rule -> rule.names.forEach(name -> rule.translate(name, attributes, properties)));
        return properties;
    }

    private void translate(String name, Attributes attributes, Map<String, String> properties) {
        String value = attributes.peek(name);
        if (value.isEmpty() || attributes.takeIf(name, defaults.toArray(String[]::new)) || property.isEmpty()) {
            return;
        }
        String translated = values.isEmpty() ? value : values.get(value.toLowerCase(Locale.ROOT));
        if (translated != null && properties.getOrDefault(property, translated).equals(translated)) {
            attributes.take(name);
            properties.put(property, translated);
        }
    }
}
