// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.json.JSONObject;

/**
 * The JSON Schema of the file, for editors. It is generated from the property tables during the build. It knows the
 * names, but leaves the values to the adapter's rules, since each can also be a variable.
 */
public final class JsonSchema {
    /** An editor gives a plain value a type, although Backstop reads each as text. */
    private static final List<String> SCALAR = List.of("string", "number", "boolean");
    private static final Pattern CHOICES = Pattern.compile("[\\w-]+( or [\\w-]+)+");

    private JsonSchema() { }

    /** Takes the file to write. */
    public static void main(String[] args) throws IOException {
        Files.writeString(Path.of(args[0]), text());
    }

    static String text() {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("$schema", "http://json-schema.org/draft-07/schema#");
        schema.put("title", DescriptionFile.NAME);
        schema.putAll(of(Format.ROOT));
        return new JSONObject(schema).toString(1) + "\n";
    }

    private static Map<String, Object> of(Shape shape) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("description", shape.meaning());
        if (shape instanceof Shape.Value value) {
            describe(value.definition(), schema);
        } else if (shape instanceof Shape.Values list) {
            schema.putAll(Map.of("type", "array", "minItems", 1, "items", of(list.each())));
        } else if (shape instanceof Shape.Named named) {
            schema.putAll(Map.of("type", "object", "additionalProperties", of(named.each())));
        } else if (shape instanceof Shape.Fields fields) {
            Map<String, Object> properties = new LinkedHashMap<>();
            fields.fields().forEach((name, field) -> properties.put(name, of(field)));
            schema.putAll(Map.of("type", "object", "properties", properties, "additionalProperties", false,
                    "required", fields.required()));
        }
        return schema;
    }

    private static void describe(PropertyDefinition<?> property, Map<String, Object> schema) {
        String allowed = property.allowed().text();
        schema.put("type", SCALAR);
        schema.put("description", Stream.of(property.meaning(), property.interaction(),
                        allowed.equals(AllowedValues.any().text()) ? "" : "Allowed: " + allowed + ".",
                        property.unit().isEmpty() ? "" : "Unit: " + property.unit() + ".")
                .filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" ")));
        if (property.defaultValue() != null && !property.defaultValue().toString().isEmpty()) {
            schema.put("default", property.defaultValue().toString());
        }
        if (CHOICES.matcher(allowed).matches()) {
            schema.put("examples", List.of(allowed.split(" or ", -1)));
        }
    }
}
