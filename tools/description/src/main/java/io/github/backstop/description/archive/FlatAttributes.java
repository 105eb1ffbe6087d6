// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns everything in an element into names and values, without knowing the schema, so that the reader cannot drop a
 * setting. A child's attributes get its name as a prefix: {@code connectionPool.maxConnections}. Custom properties
 * keep their names. A repeated name gets a number: {@code host#2}.
 */
public final class FlatAttributes {
    private static final Set<String> XMI = Set.of("xmi:id", "xmi:type", "xmi:version");
    /** These describe a custom property to WebSphere's console. */
    private static final Set<String> PROPERTY_METADATA = Set.of("name", "value", "type", "description", "required",
            "ignore", "confidential", "supportsDynamicUpdates", "validationExpression");
    private static final Pattern PAIR = Pattern.compile("\\G\\s*([\\w.]+)\\s*=\\s*(?:\"([^\"]*)\"|([^,\"]*))\\s*(,|$)");

    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, Integer> repeats = new HashMap<>();

    /** Flattens an element, except for the children that the caller reads itself. */
    public static Map<String, String> of(XmlElement element, String... skippedChildren) {
        FlatAttributes flat = new FlatAttributes();
        flat.add("", element, Set.of(skippedChildren));
        return flat.values;
    }

    /** Flattens the activation properties of a bean. */
    public static Map<String, String> of(Map<String, String> properties) {
        FlatAttributes flat = new FlatAttributes();
        properties.forEach(flat::put);
        return flat.values;
    }

    private void add(String prefix, XmlElement element, Set<String> skipped) {
        boolean property = (element.name().equals("resourceProperties") || element.name().equals("properties"))
                && !element.get("name").isEmpty();
        if (property) {
            boolean hide = element.get("confidential").equals("true") && !element.get("value").isEmpty();
            put(prefix + element.get("name"), hide ? Secrets.HIDDEN : element.get("value"));
        }
        String own = property ? prefix + element.get("name") + "." : prefix;
        element.attributes().forEach((name, value) -> {
            if (!XMI.contains(name) && !(property && PROPERTY_METADATA.contains(name))) {
                put(own + name, value);
            }
        });
        put(own + "text", element.text());
        for (XmlElement child : element.children()) {
            if (!skipped.contains(child.name())) {
                add(switch (child.name()) {
                    case "propertySet", "resourceProperties", "properties" -> own;
                    default -> own + child.name() + ".";
                }, child, Set.of());
            }
        }
    }

    private void put(String name, String text) {
        String value = text.strip();
        if (name.equals("arbitraryProperties")) {
            Matcher pair = PAIR.matcher(value);
            int end = 0;
            while (pair.find()) {
                put(pair.group(1), pair.group(2) == null ? pair.group(3) : pair.group(2));
                end = pair.end();
            }
            value = Secrets.isSecret(value.substring(end), "") ? Secrets.HIDDEN : value.substring(end);
        }
        if (value.isEmpty() || value.equals(values.get(name))) {
            return;
        }
        int count = repeats.merge(name, 1, Integer::sum);
        values.put(count == 1 ? name : name + "#" + count, Secrets.isSecret(name, value) ? Secrets.HIDDEN : value);
    }
}
