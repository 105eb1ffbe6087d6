// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.application.ArchiveContents;
import io.github.backstop.migration.application.ModuleMessaging;
import java.util.List;
import java.util.Optional;

/**
 * An application of the cell, or one that was given as an archive.
 *
 * @param name    file name, such as {@code shop.ear}
 * @param targets servers ({@code node1/server1}) and clusters where it is installed; empty if unknown
 * @param resources those defined for this application alone, as an enhanced EAR does
 */
public record Application(String name, Optional<Archive> archive, List<ModuleConfig> modules, List<String> targets,
                          List<Resource> resources, ArchiveContents contents) {

    /** An application whose code is unknown. */
    public Application(String name, Optional<Archive> archive, List<ModuleConfig> modules, List<String> targets,
                       List<Resource> resources) {
        this(name, archive, modules, targets, resources, new ArchiveContents());
    }

    /** Returns the JNDI names by which it reaches JMS. */
    public List<ModuleMessaging.Use> jmsUses() {
        return JmsUses.of(this);
    }

    Application with(List<ModuleConfig> others) {
        return new Application(name, archive, others, targets, resources, contents);
    }

    /** Returns the application with only the modules that are mapped to the server. */
    Application on(ServerConfig server) {
        return with(modules.stream().map(module -> server.isAmong(module.targets())
                ? module : module.mappedElsewhere()).toList());
    }
}
