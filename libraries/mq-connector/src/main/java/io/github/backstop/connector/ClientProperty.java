// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.common.property.SettingSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A property that is passed to IBM's client.
 *
 * @param key        the client's name for it
 * @param conversion from the configured text to the value that the client expects
 */
record ClientProperty(PropertyDefinition<?> definition, String key, Function<String, Object> conversion) {

    /** The client takes the parsed value as it is. */
    static ClientProperty of(String key, PropertyDefinition<?> definition) {
        return new ClientProperty(definition, key, definition::parse);
    }

    static ClientProperty text(String name, String key, String meaning) {
        return of(key, PropertyDefinition.of(name, String.class, "", meaning));
    }

    static ClientProperty secret(String name, String key, String meaning) {
        return of(key, PropertyDefinition.of(name, String.class, "", meaning).asConfidential());
    }

    static ClientProperty number(String name, String key, Integer usual, int most, String meaning) {
        return of(key, PropertyDefinition.of(name, Integer.class, usual, meaning)
                .withAllowed(AllowedValues.range(0, most)));
    }

    /** A boolean, true by default, that the client takes as 1 or 0. IBM's configurations also say YES or NO. */
    static ClientProperty enabled(String name, String key, String meaning) {
        return parsed(name, key, "true", meaning, "true, false, YES or NO",
                Map.of("TRUE", 1, "YES", 1, "FALSE", 0, "NO", 0)::get);
    }

    static ClientProperty choice(String name, String key, String usual, String meaning, Map<String, Integer> values) {
        return parsed(name, key, usual, meaning, String.join(" or ", new TreeMap<>(values).keySet()), values::get);
    }

    /** The parser gets the text in upper case, and returns null if it is invalid. */
    static ClientProperty parsed(String name, String key, String usual, String meaning, String allowed,
                                 Function<String, Object> parser) {
        Function<String, Object> conversion = text -> parser.apply(text.toUpperCase(Locale.ROOT));
        return new ClientProperty(PropertyDefinition.of(name, String.class, usual, meaning)
                .withAllowed(new AllowedValues<>(text -> conversion.apply(text) != null, allowed)), key, conversion);
    }

    static PropertyTable table(List<ClientProperty> properties) {
        return PropertyTable.of(properties.stream().map(ClientProperty::definition)
                .toArray(PropertyDefinition<?>[]::new));
    }

    /** Returns the configured values by the client's names. The client keeps its own defaults for the others. */
    static Map<String, Object> convert(List<ClientProperty> properties, PropertyValues values) {
        Map<String, Object> converted = new LinkedHashMap<>();
        for (ClientProperty property : properties) {
            if (values.source(property.definition) != SettingSource.DEFAULT) {
                converted.put(property.key, property.conversion.apply(values.get(property.definition).toString()));
            }
        }
        return converted;
    }

    static PropertyValues parse(PropertyTable table, Map<String, String> properties) {
        PropertyValues.Builder values = PropertyValues.of(table);
        properties.forEach((name, value) -> values.set(name, value, SettingSource.ADMIN_OBJECT));
        return values.build();
    }
}
