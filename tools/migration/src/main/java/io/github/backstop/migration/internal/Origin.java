// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What kind of input was read, and what it has besides messaging resources.
 *
 * @param namespace what to write for, unless the user chooses
 * @param notes     what the reader could not carry over
 * @param keptNames JNDI names of other resources, which only the same kind of server still has
 * @param features  Liberty's features
 * @param elements  the rest of Liberty's configuration, without passwords
 * @param secrets   descriptions of the environment variables that stand for those passwords, by name
 */
public record Origin(Type type, Namespace namespace, List<Note> notes, Set<String> keptNames, List<String> features,
                     List<ConfigElement> elements, Map<String, String> secrets) {

    public static final Origin CELL = new Origin(Type.CELL, Namespace.JAKARTA, List.of(), Set.of());

    /** The kinds of input. An archive alone is taken to come from traditional WebSphere. */
    public enum Type { CELL, ARCHIVE, LIBERTY, WILDFLY }

    /** A remark about a line of the input. */
    public record Note(Path file, int line, String text) { }

    /** An element of Liberty's configuration. */
    public record ConfigElement(String name, Map<String, String> attributes, String text,
                                List<ConfigElement> children) { }

    public Origin(Type type, Namespace namespace, List<Note> notes, Set<String> keptNames) {
        this(type, namespace, notes, keptNames, List.of(), List.of(), Map.of());
    }

    /** Returns whether the input configures IBM's resource adapter, whose names and defaults are not WebSphere's. */
    public boolean isIbmAdapter() {
        return type == Type.LIBERTY || type == Type.WILDFLY;
    }

    /** Returns the servers that lack a resource which the migration does not create. */
    public Set<TargetServer> lacking(String jndiName) {
        return keptNames.contains(jndiName) ? others() : TargetServer.ALL;
    }

    /** Returns the servers of another kind than the input's. */
    public Set<TargetServer> others() {
        return switch (type) {
            case LIBERTY -> TargetServer.LIBERTY.others();
            case WILDFLY -> TargetServer.WILDFLY.others();
            case CELL, ARCHIVE -> TargetServer.ALL;
        };
    }
}
