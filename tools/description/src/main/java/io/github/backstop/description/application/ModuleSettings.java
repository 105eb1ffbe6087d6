// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a module's bindings and extensions set besides its references. Liberty reads those files; the others do not.
 *
 * @param isolation         levels such as {@code TRANSACTION_SERIALIZABLE}, by bean and reference name
 * @param timeouts          of transactions in seconds, by bean
 * @param beanNames         the JNDI names that the bindings give to beans
 * @param extensions        the extension files in force that set any of that, by name; they may be the cell's copies
 * @param wildFlyDescriptor the module's own jboss-ejb3.xml
 */
public record ModuleSettings(Map<List<String>, String> isolation, Map<String, Integer> timeouts,
                             List<EnvironmentEntry> entries, Set<String> beanNames,
                             Map<String, byte[]> extensions, Optional<byte[]> wildFlyDescriptor) {

    public static final ModuleSettings NONE = new ModuleSettings(Map.of(), Map.of(), List.of(), Set.of(),
            Map.of(), Optional.empty());

    /**
     * The value that an {@code env-entry} has on the old server.
     *
     * @param bean  empty for an entry of a web module
     * @param bound whether a binding sets it; otherwise the descriptor in force does
     */
    public record EnvironmentEntry(String bean, String name, String value, boolean bound, Path file) { }

    /** Returns the level of a reference, or an empty string. */
    public String isolation(String bean, String reference) {
        return isolation.getOrDefault(List.of(bean, JndiNames.inEnvironment(reference)), "");
    }
}
