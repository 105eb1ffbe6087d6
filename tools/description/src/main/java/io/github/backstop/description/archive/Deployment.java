// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.util.List;
import java.util.Map;

/**
 * What WebSphere keeps of an installed application beside its archive. That is where it saves the bindings that an
 * administrator changes.
 *
 * @param descriptors   by module, then by file name
 * @param targets       the servers and clusters where it is installed; empty if unknown
 * @param moduleTargets the same for each module that has its own
 * @param archiveWins   whether the server read the archive's descriptors instead of these
 */
public record Deployment(Map<String, Map<String, Descriptor>> descriptors, List<String> targets,
                         Map<String, List<String>> moduleTargets, boolean archiveWins) {
    static final Deployment NONE = new Deployment(Map.of(), List.of(), Map.of(), false);

    List<String> targetsOf(String module) {
        List<String> own = moduleTargets.getOrDefault(module, List.of());
        return own.isEmpty() ? targets : own;
    }
}
