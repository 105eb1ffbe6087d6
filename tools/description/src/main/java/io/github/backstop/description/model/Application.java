// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.List;
import java.util.Map;

/**
 * An application.
 *
 * @param name    on the server, such as {@code shop.ear}, whatever its file is called
 * @param archive the path of the team's own build; not set if the team deploys it with the written descriptors
 * @param origin  {@code websphere}, {@code liberty} or {@code wildfly}: the server whose descriptors in the archive
 *                count; not set for an archive alone
 * @param modules by their paths in the archive. A jar or WAR that stands alone has the application's name.
 */
public record Application(String name, String archive, String origin, Map<String, ApplicationModule> modules) {
    public Application {
        modules = Ordered.copy(modules);
    }

    /** Returns the beans of all modules. */
    public List<Bean> beans() {
        return modules.values().stream().flatMap(module -> module.beans().values().stream()).toList();
    }

    Application withArchive(String other) {
        return new Application(name, other, origin, modules);
    }
}
