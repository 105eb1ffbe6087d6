// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.archive.Source;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects findings; the same one is kept once. */
final class Findings {
    private final Set<Finding> found = new LinkedHashSet<>();
    private final Map<String, Set<Finding>> byResource = new HashMap<>();
    private final Set<String> remarks = new LinkedHashSet<>();
    private final boolean assumedResources;

    /** @param assumedResources whether the migration has made the resources up, as it does for an archive alone */
    Findings(boolean assumedResources) {
        this.assumedResources = assumedResources;
    }

    boolean areResourcesAssumed() {
        return assumedResources;
    }

    /** Adds a finding about the resource of that JNDI name, which then counts for the applications that use it. */
    void add(String jndiName, Finding finding) {
        found.add(finding);
        byResource.computeIfAbsent(jndiName, key -> new LinkedHashSet<>()).add(finding);
    }

    Set<Finding> about(String jndiName) {
        return byResource.getOrDefault(jndiName, Set.of());
    }

    void add(Finding.Kind kind, Source source, String text) {
        found.add(new Finding(kind, source, text));
    }

    void add(Finding finding) {
        found.add(finding);
    }

    /** For the report alone: it needs no action. */
    void remark(String text) {
        remarks.add(text);
    }

    List<String> remarks() {
        return List.copyOf(remarks);
    }

    List<Finding> list() {
        return List.copyOf(found);
    }
}
