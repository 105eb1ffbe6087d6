// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.connector.DestinationProperties;
import io.github.backstop.connector.SecurityProperties;
import io.github.backstop.port.settings.PortProperties;
import io.github.backstop.port.settings.PropertyDefinition;
import io.github.backstop.port.settings.PropertyTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The property tables as Markdown, for the user guide. */
public final class PropertyDocumentation {
    private static final String CONNECTION_SCOPE =
            "Set these on the resource adapter, a connection factory or an activation specification.";

    private PropertyDocumentation() { }

    /** @param args the file to write */
    public static void main(String[] args) throws IOException {
        Files.writeString(Path.of(args[0]), text());
    }

    public static String text() {
        return """
                <!-- Generated from the property tables: mvn compile -pl rar-overlay -am -Ddocs.phase=compile -->
                # Adapter properties

                A blank value means that the property is not set. An administered object overrides the activation
                specification, which overrides the resource adapter. An invalid value is refused with the property's
                name and its allowed values.
                """
                + section("Listener port", "Set these on the activation specification or on a `ListenerPortSettings` "
                        + "object. That object also takes `connectionFactoryLookup` and `destinationLookup`.",
                        PortProperties.TABLE)
                + section("Message source", "Set these on the activation specification.", AdapterProperties.INBOUND)
                + section("Connection", CONNECTION_SCOPE, ConnectionProperties.BASIC)
                + section("TLS and exits", CONNECTION_SCOPE + " See [TLS](tls.md).", SecurityProperties.TABLE)
                + section("Advanced connection properties", CONNECTION_SCOPE, ConnectionProperties.ADVANCED)
                + section("Queue", "Set these on a `jakarta.jms.Queue` object.", DestinationProperties.QUEUE)
                + section("Topic", "A `jakarta.jms.Topic` object has these instead of a queue's two base names.",
                        DestinationProperties.TOPIC.without(DestinationProperties.COMMON))
                + section("Wrapped adapter", "Set these on the resource adapter or the activation specification; "
                        + "`delegateActivationProperties` on the latter only.",
                        AdapterProperties.DELEGATE
                                .and(PropertyTable.of(AdapterProperties.DELEGATE_ACTIVATION_PROPERTIES)))
                + section("Recovery and queue monitoring", "Set these on the resource adapter.",
                        AdapterProperties.ADAPTER_ONLY)
                + section("IBM properties without effect", "These are accepted where IBM's adapter accepts them, so "
                        + "that its configurations load. Each one that is set is logged as BSTP0106I.",
                        IbmProperties.ACTIVATION.and(IbmProperties.ADAPTER));
    }

    private static String section(String title, String scope, PropertyTable table) {
        StringBuilder text = new StringBuilder("\n## " + title + "\n\n" + scope + "\n\n"
                + "| Property | Default | Allowed values | Description |\n|---|---|---|---|\n");
        for (PropertyDefinition<?> property : table) {
            Object value = property.defaultValue();
            text.append("| `").append(property.name()).append("` | ")
                    .append(value == null || "".equals(value) ? "" : "`" + value + "`").append(" | ")
                    .append(property.type() == Boolean.class ? "`true` or `false`" : cell(property.allowed().text()))
                    .append(property.unit().isBlank() ? "" : " " + property.unit()).append(" | ")
                    .append(cell((property.meaning() + " " + property.interaction()).trim())).append(" |\n");
        }
        return text.toString();
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replace("*", "\\*").replace("<", "&lt;");
    }
}
