// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * What the old server gave a delivery besides its resources.
 *
 * @param timeout    of a transaction in seconds, where 0 means none; empty if it is unknown
 * @param properties system properties to set
 * @param names      strings to bind, by JNDI name
 * @param lost       names of properties and bindings, with the servers that do not get them
 */
public record ServerRuntime(OptionalInt timeout, Map<String, String> properties, Map<String, String> names,
                            Map<String, Set<TargetServer>> lost, List<Origin.Note> notes) {

    public static final ServerRuntime NONE = new ServerRuntime(OptionalInt.empty(), Map.of(), Map.of(), Map.of(),
            List.of());

    /** Returns the system properties that a server's script or options set. */
    public Map<String, String> propertiesOn(TargetServer server) {
        Map<String, String> own = new LinkedHashMap<>(properties);
        own.keySet().removeIf(name -> lost.getOrDefault(name, Set.of()).contains(server));
        return own;
    }
}
