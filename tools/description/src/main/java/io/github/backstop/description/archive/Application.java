// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.ModuleMessaging;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An application, as its archive and its old server describe it.
 *
 * @param name    file name, such as {@code shop.ear}
 * @param targets servers ({@code node1/server1}) and clusters where it is installed; empty if unknown
 */
public record Application(String name, Optional<Archive> archive, List<ModuleConfig> modules, List<String> targets,
                          ArchiveContents contents) {

    /** An application whose code is unknown. */
    public Application(String name, Optional<Archive> archive, List<ModuleConfig> modules, List<String> targets) {
        this(name, archive, modules, targets, new ArchiveContents());
    }

    /** Returns the JNDI names by which it reaches JMS. */
    public List<ModuleMessaging.Use> jmsUses() {
        return JmsUses.of(this);
    }

    public Application with(List<ModuleConfig> others) {
        return new Application(name, archive, others, targets, contents);
    }

    /** Returns the application with only the modules that are mapped to the server. */
    public Application on(Predicate<List<String>> isAmong) {
        return with(modules.stream().map(module -> isAmong.test(module.targets())
                ? module : module.mappedElsewhere()).toList());
    }
}
