// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One thing in a server's configuration. The native file is these objects printed, and {@code install} compares and
 * applies the same objects.
 *
 * @param name       the JNDI name as in the file, an application's name, or one that the server's writer chooses
 * @param properties in the order of the native file. A secret is only named here, in the server's spelling.
 * @param secret     the properties whose value on the server is neither shown nor recorded
 * @param files      the archives or jars that it deploys; empty also if a server cannot tell
 */
public record ServerObject(Kind kind, String name, Map<String, String> properties, Set<String> secret,
        List<Path> files) {

    /** The property with a port's name. */
    public static final String PORT_NAME = "listenerPort";
    /** The property with the name under which the server recovers a pool's transactions. It never changes. */
    public static final String POOL_NAME = "poolName";

    /** In the order of creation. */
    public enum Kind {
        SETTING, ADAPTER, FACTORY, DESTINATION, DRIVER, DATA_SOURCE, PORT, ACTIVATION, CONSOLE, APPLICATION
    }

    /** What makes two objects the same one. */
    public record Id(Kind kind, String name) { }

    public ServerObject {
        properties = Collections.unmodifiableMap(new LinkedHashMap<>(properties));
        secret = Set.copyOf(secret);
        files = List.copyOf(files);
    }

    public static ServerObject of(Kind kind, String name, Map<String, String> properties) {
        return new ServerObject(kind, name, properties, Set.of(), List.of());
    }

    public ServerObject withProperties(Map<String, String> others) {
        return new ServerObject(kind, name, others, secret, files);
    }

    public ServerObject withSecret(Collection<String> names) {
        return new ServerObject(kind, name, properties, Set.copyOf(names), files);
    }

    public ServerObject withFiles(List<Path> others) {
        return new ServerObject(kind, name, properties, secret, others);
    }

    public Id id() {
        return new Id(kind, name);
    }

    /** Returns an empty text for a property that is not set. */
    public String property(String property) {
        return properties.getOrDefault(property, "");
    }
}
