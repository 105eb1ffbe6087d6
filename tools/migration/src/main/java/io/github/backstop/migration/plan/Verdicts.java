// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.migration.cell.Application;
import io.github.backstop.migration.cell.BeanBinding;
import io.github.backstop.migration.cell.ModuleConfig;
import io.github.backstop.migration.cell.Source;
import io.github.backstop.migration.internal.Change;
import io.github.backstop.migration.internal.Components;
import io.github.backstop.migration.internal.JndiNames;
import io.github.backstop.migration.internal.LibertyFeatures;
import io.github.backstop.migration.internal.Namespace;
import io.github.backstop.migration.internal.TargetServer;
import io.github.backstop.migration.internal.Verdict;
import io.github.backstop.migration.plan.ApplicationPlan.ModulePlan;
import io.github.backstop.migration.plan.Finding.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides whether an application runs on each new server, once secrets.env is filled in. */
final class Verdicts {
    private final ServerResources resources;
    private final Namespace namespace;
    private final Map<BeanBinding, PortPlan> ports = new HashMap<>();
    /** By the global name that Payara gives them. */
    private final Map<String, List<String>> remoteBeans = new HashMap<>();

    Verdicts(ServerResources resources, List<PortPlan> ports, List<Application> applications, Namespace namespace) {
        this.resources = resources;
        this.namespace = namespace;
        ports.forEach(port -> port.beans().forEach(bean -> this.ports.put(bean, port)));
        applications.forEach(application -> application.contents().remoteBeans().forEach(bean -> remoteBeans
                .computeIfAbsent(bean.payaraName(), key -> new ArrayList<>())
                .add(bean.name() + " of " + application.name())));
    }

    /** Reports the repairs and what the code lacks. Without its archive, an application gets no verdict. */
    List<Verdict> of(Application application, List<ModulePlan> modules) {
        application.contents().repairs(namespace).forEach(repair -> resources.findings.add(Kind.REPAIR,
                new Source(repair.file(), 1), "application " + application.name() + ": " + repair.reason()));
        application.contents().sizeWarnings(namespace).forEach((file, text) -> resources.findings.add(
                Kind.APPLICATION, new Source(file, 1), "application " + application.name() + " " + text));
        Set<Change> changes = new LinkedHashSet<>(application.contents().changes(namespace));
        changes.addAll(application.contents().missingLibraries(resources.origin.others()));
        modules.forEach(module -> changes.addAll(module.module().components().changes()));
        changes.forEach(change -> resources.findings.add(Kind.APPLICATION, new Source(change.file(), 1),
                "application " + application.name() + " " + change.text()));
        if (application.archive().isEmpty()) {
            return List.of();
        }
        modules.forEach(module -> module(module, changes));
        application.contents().dataSources().forEach((name, file) -> resource(name, file, changes));
        application.contents().apis().uses(LibertyFeatures.SECURITY).ifPresent(file -> changes.add(
                new Change(resources.origin.others(), file, "protects parts of itself with roles; create the users and "
                        + "map the roles on the new server. A Liberty with remote beans also needs a key store, and "
                        + "starts no application without both")));
        application.contents().remoteBeans().stream().filter(bean -> remoteBeans.get(bean.payaraName()).size() > 1)
                .forEach(bean -> changes.add(new Change(Set.of(TargetServer.PAYARA), bean.file(), "is one of the "
                        + "remote beans " + remoteBeans.get(bean.payaraName()) + ", which Payara would all bind to "
                        + bean.payaraName() + "; give each a mappedName of its own, or a server of its own")));
        changes.addAll(TakenNames.clashes(resources, namespace));
        resources.origin.features().stream().filter(LibertyFeatures::isForeign).forEach(feature -> changes.add(
                new Change(Set.of(TargetServer.LIBERTY), Path.of("liberty-server.xml"), "keeps the feature " + feature
                        + ", which Open Liberty does not have; install it, or stay on the product that brings it")));
        if (namespace != resources.origin.namespace()) {
            resources.origin.features().stream().filter(LibertyFeatures::needsNewVersion)
                    .forEach(feature -> changes.add(
                    new Change(Set.of(TargetServer.LIBERTY), Path.of("liberty-server.xml"), "keeps the feature "
                            + feature
                            + "; choose its version for " + namespace)));
        }
        return namespace.servers().stream().map(server -> new Verdict(application.name(), server,
                changes.stream().filter(change -> change.servers().contains(server)).toList())).toList();
    }

    private void module(ModulePlan plan, Set<Change> changes) {
        ModuleConfig module = plan.module();
        if (module.components().equals(Components.NONE)) { // it is mapped to other servers
            module.notes().forEach(note -> changes.add(new Change(note.source().file(), note.text())));
        }
        module.beans().forEach(bean -> bean(bean, changes));
        plan.references().forEach(bound -> resource(bound.jndiName(), bound.reference().source().file(), changes));
        for (String name : module.components().lookups()) {
            resource(JndiNames.plain(name), module.source().file(), changes);
            if (name.startsWith("java:")) {
                changes.add(new Change(TargetServer.WILDFLY.others(), module.source().file(), "looks up " + name
                        + ", a name that only WildFly can have; look up " + JndiNames.plain(name)));
            }
        }
    }

    private void bean(BeanBinding bean, Set<Change> changes) {
        PortPlan port = ports.get(bean);
        Path file = bean.source().file();
        if (port == null) {
            changes.add(new Change(file, "has bean " + bean.bean() + " without a listener port or an IBM MQ activation "
                    + "specification; bind it and migrate again"));
        } else if (!port.lookups().containsKey(PortPlan.FACTORY) || !(port.lookups().containsKey(PortPlan.DESTINATION)
                || port.activation().containsKey("queueName") || port.activation().containsKey("topicName"))) {
            changes.add(new Change(file, "has bean " + bean.bean() + ", whose port " + port.name() + " lacks an IBM MQ "
                    + "connection factory or a destination; see the findings"));
        }
    }

    private void resource(String jndiName, Path file, Set<Change> changes) {
        Optional<DataSourcePlan> dataSource = resources.dataSources.all().stream()
                .filter(one -> one.jndiName().equals(jndiName)).findFirst();
        if (dataSource.isPresent()) {
            dataSource.get().jars().stream().filter(jar -> jar.original().isEmpty()).forEach(jar -> changes.add(
                    new Change(file, "needs the driver of " + jndiName + "; copy it to " + jar.path())));
        } else if (JndiNames.isGlobal(jndiName) && !resources.destinations.has(jndiName)
                && !resources.factories.has(jndiName)) {
            changes.add(new Change(resources.origin.lacking(jndiName), file, "needs the resource " + jndiName
                    + "; create it on the new server"));
        }
    }
}
