// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.archive.Reference;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.ApplicationPlan.BoundReference;
import io.github.backstop.description.plan.ApplicationPlan.ModulePlan;
import io.github.backstop.description.plan.ApplicationPlan.Target;
import io.github.backstop.migration.cell.Resource;
import io.github.backstop.migration.plan.Finding.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Binds the references of applications to the new server's resources. */
final class Applications {
    private final ServerResources resources;
    private final Findings findings;
    private final Verdicts verdicts;

    Applications(ServerResources resources, Verdicts verdicts) {
        this.verdicts = verdicts;
        this.resources = resources;
        findings = resources.findings;
    }

    ApplicationPlan plan(Application application) {
        resources.ownResources(application).forEach(resource -> resources.leave(resource, "it is defined within "
                + application.name() + ", where it overrides any resource of the server with that name"));
        List<ModulePlan> modules = application.modules().stream()
                .map(module -> module(application.name(), module)).toList();
        Stream.of(application.contents().dataSources().keySet().stream(), application.modules().stream()
                        .flatMap(module -> module.components().lookups().stream()),
                        application.contents().strings().files().keySet().stream())
                .flatMap(names -> names).map(JndiNames::plain)
                .flatMap(name -> resources.find(name).stream()).filter(DataSources::canCreate)
                .forEach(dataSource -> resources.dataSources.forReference(dataSource, "", ""));
        return new ApplicationPlan(application.name(), application.archive(), modules, application.contents(),
                verdicts.of(application, modules));
    }

    private ModulePlan module(String application, ModuleConfig module) {
        String subject = "module " + application + "/" + module.path();
        module.notes().forEach(note -> findings.add(Kind.APPLICATION, note.source(), subject + " " + note.text()));
        List<BoundReference> references = module.references().stream()
                .flatMap(reference -> bind(application, subject, reference,
                        module.components().settings().isolation(reference.bean(), reference.name())).stream())
                                .toList();
        List<String> own = module.serverDescriptors();
        if (!own.isEmpty()) {
            String has = subject + " already has " + own;
            findings.add(new Finding(Kind.APPLICATION, module.source(), has + ". The new descriptors replace or hide "
                    + "them, and a replaced one stays in the copy as *.original. The ports and references that "
                    + "report.txt lists are carried over. Merge only other settings. Roles are kept",
                    has + ", which the copy replaces. Merge any settings besides ports and references"));
        }
        return new ModulePlan(module, references);
    }

    private Optional<BoundReference> bind(String application, String subject, Reference reference, String isolation) {
        Optional<Resource> target = resources.find(reference.jndiName());
        if (target.isPresent() && target.get().isMq() && target.get().isFactory()) {
            return Optional.of(new BoundReference(reference,
                    resources.factories.withAlias(target.get(), reference.alias()), Target.FACTORY));
        } else if (target.filter(DataSources::canCreate).isPresent()) {
            return Optional.of(new BoundReference(reference,
                    resources.dataSources.forReference(target.get(), reference.alias(), isolation), Target.FACTORY));
        } else if (reference.jndiName().equals(JndiNames.DEFAULT_FACTORY)) {
            return Optional.of(new BoundReference(reference, reference.jndiName(), Target.OTHER));
        } else if (resources.destinations.has(reference.jndiName())
                || resources.definedBy(application, reference.jndiName()).isPresent()) {
            return Optional.of(new BoundReference(reference, reference.jndiName(), Target.DESTINATION));
        }
        boolean bind = target.isPresent() || !reference.mayBeAContext();
        findings.add(Kind.REFERENCE, reference.source(), subject + " binds reference " + reference.name() + " to "
                + reference.jndiName() + (reference.alias().isEmpty() ? "" : " with alias " + reference.alias())
                + (isolation.isEmpty() ? "" : " at " + isolation)
                + ", which is not an IBM MQ resource or a data source of this server. It is not created. "
                + (bind ? "Create it under that name before you deploy" : "If it is a resource, create and bind it"));
        return bind ? Optional.of(new BoundReference(reference, reference.jndiName(), Target.OTHER)) : Optional.empty();
    }
}
