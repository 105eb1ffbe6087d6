// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a module says about messaging that can be judged only with the whole plan.
 *
 * @param uses           the JMS resources that its code needs without a reference
 * @param propertyFiles  by bean, the file of each activation property that the old server may have obeyed and a new
 *                       one may not
 * @param otherListeners its message-driven beans that are no JMS listeners
 * @param descriptors    its descriptors by name
 */
public record ModuleMessaging(List<Use> uses, Map<String, Map<String, Path>> propertyFiles, Set<String> otherListeners,
                              Map<String, byte[]> descriptors) {
    public static final ModuleMessaging NONE = new ModuleMessaging(List.of(), Map.of(), Set.of(), Map.of());

    /**
     * A JNDI name, and the file that needs it.
     *
     * @param name      empty for a destination that is injected without one
     * @param reference if the application binds a reference of this name, that is used instead; may be empty
     */
    public record Use(String name, Path file, String reference) {
        public Use(String name, Path file) {
            this(name, file, "");
        }
    }
}
