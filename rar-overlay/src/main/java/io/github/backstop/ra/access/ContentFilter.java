// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import java.util.Map;
import java.util.stream.Stream;

/**
 * What a scan looks for. An empty string sets no condition.
 *
 * @param property   {@code name} or {@code name=value}; outside the usr folder the name includes its folder
 * @param body       text in the body
 * @param text       text in an id or a property value
 * @param textInBody whether {@code text} may also be in the body
 */
public record ContentFilter(String property, String body, String text, boolean textInBody) {
    boolean readsBodies() {
        return !body.isEmpty() || (textInBody && !text.isEmpty());
    }

    boolean matches(BrowsedMessage message) {
        return (property.isEmpty() || hasProperty(message.properties()))
                && (body.isEmpty() || BodySearch.contains(message, body))
                && (text.isEmpty() || inFields(message) || (textInBody && BodySearch.contains(message, text)));
    }

    private boolean hasProperty(Map<String, String> properties) {
        String[] parts = property.split("=", 2);
        String value = properties.getOrDefault("usr." + parts[0], properties.get(parts[0]));
        return value != null && (parts.length == 1 || value.equals(parts[1]));
    }

    private boolean inFields(BrowsedMessage message) {
        String wanted = BodySearch.fold(text);
        // Only the start of an id counts, or an order number would match its hexadecimal digits by chance.
        String id = BodySearch.fold(message.name().toString());
        Stream<String> values = message.properties().entrySet().stream()
                .filter(entry -> !entry.getKey().startsWith("jms.") && !entry.getKey().startsWith("mcd."))
                .map(Map.Entry::getValue);
        return id.startsWith(wanted) || id.startsWith("id:" + wanted)
                || Stream.concat(Stream.of(message.correlationId(), message.correlationText()), values)
                        .anyMatch(value -> BodySearch.fold(value).contains(wanted));
    }
}
