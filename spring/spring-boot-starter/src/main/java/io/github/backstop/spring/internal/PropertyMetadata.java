// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.common.property.PropertyDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.json.JSONArray;
import org.json.JSONObject;

/** Writes Boot's configuration metadata from the property tables. The build runs it. */
public final class PropertyMetadata {

    private PropertyMetadata() { }

    /** @param arguments the file to write */
    public static void main(String[] arguments) throws IOException {
        JSONArray entries = new JSONArray();
        StarterProperties.ALL.forEach(property -> entries.put(entry(property)));
        entries.put(entry("backstop.ports", "java.util.Map<java.lang.String,java.lang.Object>", "Values for one "
                + "port, as backstop.ports.NAME.PROPERTY. NAME is the listener's id, or else its destination.", ""));
        entries.put(entry(StarterProperties.HEALTH_DOWN, "java.util.List<java.lang.String>",
                "The causes for which a port makes the application's health DOWN, such as POISON or STALLED.",
                String.join(",", PortsHealth.DEFAULT)));
        entries.put(entry(BackstopAutoConfiguration.PORTS_HEALTH, "java.lang.Boolean",
                "Whether to enable the health component listenerPorts.", "true"));
        entries.put(entry(BackstopAutoConfiguration.CONDITIONS_HEALTH, "java.lang.Boolean",
                "Whether to enable the health component listenerPortConditions.", "true"));
        Path file = Path.of(arguments[0]);
        Files.createDirectories(file.getParent());
        Files.writeString(file, new JSONObject().put("properties", entries).toString(2) + "\n");
    }

    private static JSONObject entry(PropertyDefinition<?> property) {
        boolean time = property.unit().endsWith("seconds");
        String usual = StarterProperties.DEFAULTS.getOrDefault(property.name(),
                Objects.toString(property.defaultValue(), ""));
        return entry("backstop." + StarterProperties.spelled(property.name()),
                time ? "java.time.Duration" : property.type().getName(),
                (property.meaning() + (time ? " A plain number is in " + property.unit() + ". " : " ")
                        + property.interaction()).strip(), usual);
    }

    private static JSONObject entry(String name, String type, String description, String usual) {
        return new JSONObject().put("name", name).put("type", type).put("description", description)
                .putOpt("defaultValue", usual.isEmpty() ? null : usual);
    }
}
