// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.Archive;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.archive.Reference;
import java.util.List;
import java.util.Optional;

/** An application with the references of its modules, bound as they are to be on the new server. */
public record ApplicationPlan(String name, Optional<Archive> archive, List<ModulePlan> modules,
                              ArchiveContents contents, List<Verdict> verdicts) {

    /** An application whose code is unknown, and which therefore has no verdicts. */
    public ApplicationPlan(String name, Optional<Archive> archive, List<ModulePlan> modules) {
        this(name, archive, modules, new ArchiveContents(), List.of());
    }

    /** A module and its references. */
    public record ModulePlan(ModuleConfig module, List<BoundReference> references) { }

    /** What a reference is bound to. The migration creates the first two kinds. A data source is a factory. */
    public enum Target { FACTORY, DESTINATION, OTHER }

    /** A reference and its resource on the new server. */
    public record BoundReference(Reference reference, String jndiName, Target target) { }

    /** Returns the name of the converted copy. An EAR keeps the name that its {@code java:global} names have. */
    public String fileName() {
        if (name.matches("(?i).*\\.[jw]ar") && archive.filter(one -> !one.isModule()).isEmpty()) {
            return name;
        }
        return archive.filter(Archive::isModule).map(Archive::fileName)
                .orElse(name.replaceFirst("(?i)(\\.ear)?$", ".ear"));
    }
}
