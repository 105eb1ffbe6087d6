// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.FlatAttributes;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.archive.XmlElement;
import java.util.Map;
import java.util.Objects;

/**
 * A listener port of server.xml, with WebSphere's defaults where an attribute is missing: maxSessions 1, maxRetries 0,
 * maxMessages 1, started (C.1). Numbers are the file's own text: whether they are allowed is for the plan to say.
 *
 * @param others every further attribute
 */
public record ListenerPortConfig(String name, String description, String connectionFactory, String destination,
                                 String maxSessions, String maxRetries, String maxMessages, boolean started,
                                 Source source, Map<String, String> others) {

    /** A port without further attributes. */
    public ListenerPortConfig(String name, String description, String connectionFactory, String destination,
                              String maxSessions, String maxRetries, String maxMessages, boolean started,
                              Source source) {
        this(name, description, connectionFactory, destination, maxSessions, maxRetries, maxMessages, started, source,
                Map.of());
    }

    static ListenerPortConfig of(XmlElement port, Variables variables) {
        Map<String, String> rest = variables.resolve(FlatAttributes.of(port));
        rest.remove("stateManagement.initialState", "START");
        return new ListenerPortConfig(take(rest, "name", ""), take(rest, "description", ""),
                take(rest, "connectionFactoryJNDIName", ""), take(rest, "destinationJNDIName", ""),
                take(rest, "maxSessions", "1"), take(rest, "maxRetries", "0"), take(rest, "maxMessages", "1"),
                !rest.remove("stateManagement.initialState", "STOP"), port.source(), rest);
    }

    private static String take(Map<String, String> attributes, String name, String missing) {
        return Objects.requireNonNullElse(attributes.remove(name), missing);
    }
}
