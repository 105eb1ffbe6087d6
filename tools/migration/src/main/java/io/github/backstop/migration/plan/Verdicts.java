// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.plan.ApplicationPlan.ModulePlan;
import io.github.backstop.description.verdict.ApplicationCheck;
import io.github.backstop.description.verdict.RemoteBeanNames;
import io.github.backstop.migration.plan.Finding.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Gives each application its verdicts, with what only the old server's configuration tells. */
final class Verdicts {
    private final ServerResources resources;
    private final MigratedServer facts;
    private final Namespace namespace;
    private final RemoteBeanNames remoteBeans = new RemoteBeanNames();

    Verdicts(ServerResources resources, MigratedServer facts, List<Application> applications) {
        this.resources = resources;
        this.facts = facts;
        namespace = facts.namespace();
        applications.forEach(application -> remoteBeans.add(application.name(), application.contents()));
    }

    /** Reports the repairs and what the code lacks. Without its archive, an application gets no verdict. */
    List<Verdict> of(Application application, List<ModulePlan> modules) {
        application.contents().repairs(namespace).forEach(repair -> resources.findings.add(Kind.REPAIR,
                new Source(repair.file(), 1), "application " + application.name() + ": " + repair.reason()));
        application.contents().sizeWarnings(namespace).forEach((file, text) -> resources.findings.add(
                Kind.APPLICATION, new Source(file, 1), "application " + application.name() + " " + text));
        application.contents().unitsOnServersProvider().forEach(unit -> resources.findings.add(
                Kind.PERSISTENCE_PROVIDER, new Source(unit.file(), 1),
                "application " + application.name() + " " + unit.providerChange(resources.origin)));
        ApplicationCheck check = new ApplicationCheck(facts, resources.origin, application, modules);
        Set<Change> changes = check.ofCode();
        resources.ownResources(application).stream().filter(own -> !own.isDataSource()).forEach(own -> changes.add(
                new Change(own.source().file(), "defines " + own.jndiName() + " for itself, which is not carried over. "
                        + "Define it for the server, and migrate again").whenCalled()));
        changes.forEach(change -> report(application, change));
        application.contents().skippedBeans().notes().forEach(note -> report(application, note));
        if (application.archive().isEmpty()) {
            return List.of();
        }
        changes.addAll(check.ofBindings());
        changes.addAll(remoteBeans.clashes(application.contents()));
        changes.addAll(resources.takenNames(namespace));
        changes.addAll(keptFeatures());
        return check.verdicts(changes, notChecked(application, check.used()));
    }

    private List<Change> keptFeatures() {
        List<String> features = resources.origin.liberty().features();
        Stream<String> foreign = features.stream().filter(LibertyFeatures::isForeign).map(feature -> feature
                + ", which Open Liberty does not have. Install it, or stay on the product that brings it");
        Stream<String> outdated = features.stream().filter(LibertyFeatures::needsNewVersion)
                .filter(any -> namespace != resources.origin.namespace())
                .map(feature -> feature + ". Choose its version for " + namespace);
        return Stream.concat(foreign, outdated).map(text -> new Change(Set.of(TargetServer.LIBERTY),
                Path.of("liberty-server.xml"), "keeps the feature " + text)).toList();
    }

    private List<String> notChecked(Application application, Set<String> used) {
        List<String> all = new ArrayList<>();
        if (resources.origin.type() == Origin.Type.ARCHIVE) {
            all.add("what it needs of its " + (resources.origin.isIbmAdapter() ? "old server" : "cell")
                    + ", such as JVM properties");
        }
        if (!application.contents().unitsOnServersProvider().isEmpty()) {
            all.add("whether another JPA provider accepts its mappings (" + Kind.PERSISTENCE_PROVIDER.id() + ")");
        }
        application.contents().clientModules().paths()
                .forEach(path -> all.add("whether its application client " + path + " runs"));
        Stream<Kind> ofModules = application.modules().stream().filter(module -> !module.notes().isEmpty())
                .map(module -> Kind.APPLICATION);
        List<String> ids = Stream.concat(ofModules, used.stream().flatMap(name -> resources.findings.about(name)
                .stream())
                .map(Finding::kind)
                .filter(kind -> kind != Kind.AUTHENTICATION_ALIAS && !MigratedServer.BREAKING.contains(kind)))
                .map(Kind::id).distinct().sorted().toList();
        if (!ids.isEmpty()) {
            all.add("whether it depends on the bindings and resources named in " + String.join(", ", ids));
        }
        return all;
    }

    /** A finding has no verdict around it, so it must say which servers it is about. */
    private void report(Application application, Change change) {
        List<String> servers = namespace.servers().stream().filter(change.servers()::contains)
                .map(TargetServer::toString).toList();
        if (!servers.isEmpty()) {
            resources.findings.add(Kind.APPLICATION, new Source(change.file(), 1),
                    (servers.size() == namespace.servers().size() ? "" : "on " + String.join(" and ", servers) + ", ")
                            + "application " + application.name() + " " + change.text());
        }
    }
}
