// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.Components;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.NamedStrings;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.plan.ApplicationPlan.ModulePlan;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.migration.plan.Finding.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what stands in an application's way on each new server, once secrets.env is filled in. */
final class Verdicts {
    /** Findings about a resource that keep it from working. Whether the others matter, only the user knows. */
    private static final Set<Kind> BREAKING = Set.of(Kind.VALUE_NOT_ALLOWED, Kind.NOT_FOUND, Kind.BINDINGS_TRANSPORT);
    private static final List<String> NEVER_CHECKED = List.of("names that code computes or reads from outside the "
            + "archive", "the code of well-known frameworks", "whether the queues and databases accept its users");

    private final ServerRuntime runtime;
    private final ServerResources resources;
    private final Namespace namespace;
    private final Map<BeanBinding, PortPlan> ports = new HashMap<>();
    /** By the global name that Payara gives them. */
    private final Map<String, List<String>> remoteBeans = new HashMap<>();

    Verdicts(ServerResources resources, List<PortPlan> ports, List<Application> applications, Namespace namespace,
             ServerRuntime runtime) {
        this.runtime = runtime;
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
        application.contents().unitsOnServersProvider().forEach(unit -> resources.findings.add(
                Kind.PERSISTENCE_PROVIDER, new Source(unit.file(), 1),
                "application " + application.name() + " " + unit.providerChange(resources.origin)));
        Set<Change> changes = new LinkedHashSet<>(application.contents().changes(namespace, resources.origin.others()));
        changes.addAll(application.contents().missingLibraries(resources.origin.others()));
        modules.stream().flatMap(module -> module.module().components().changes().stream()).forEach(changes::add);
        changes.addAll(UnsettledMessaging.of(resources, application, ports));
        changes.addAll(strings(application));
        changes.addAll(application.contents().clientModules().changes(this::isCreated));
        if (resources.origin.isIbmAdapter()) { // WebSphere's factories honoured a session's mode
            changes.addAll(application.contents().unsettledSessions());
        }
        changes.forEach(change -> report(application, change));
        application.contents().skippedBeans().notes().forEach(note -> report(application, note));
        if (application.archive().isEmpty()) {
            return List.of();
        }
        Set<String> used = new LinkedHashSet<>();
        modules.forEach(module -> module(module, changes, used));
        application.contents().dataSources().forEach((name, file) -> changes.addAll(resource(name, file, used)));
        namedResources(application, changes, used);
        application.contents().apis().uses(LibertyFeatures.SECURITY).ifPresent(file -> changes.add(
                new Change(resources.origin.others(), file, "protects parts of itself with roles; create the users and "
                        + "map the roles on the new server. A Liberty with remote beans also needs a key store, and "
                        + "starts no application without both")));
        application.contents().remoteBeans().stream().filter(bean -> remoteBeans.get(bean.payaraName()).size() > 1)
                .forEach(bean -> changes.add(new Change(Set.of(TargetServer.PAYARA), bean.file(), "is one of the "
                        + "remote beans " + remoteBeans.get(bean.payaraName()) + ", which Payara would all bind to "
                        + bean.payaraName() + "; give each a mappedName of its own, or a server of its own")));
        changes.addAll(TakenNames.clashes(resources, namespace));
        List<String> features = resources.origin.liberty().features();
        features.stream().filter(LibertyFeatures::isForeign).forEach(feature -> changes.add(
                new Change(Set.of(TargetServer.LIBERTY), Path.of("liberty-server.xml"), "keeps the feature " + feature
                        + ", which Open Liberty does not have; install it, or stay on the product that brings it")));
        if (namespace != resources.origin.namespace()) {
            features.stream().filter(LibertyFeatures::needsNewVersion)
                    .forEach(feature -> changes.add(
                    new Change(Set.of(TargetServer.LIBERTY), Path.of("liberty-server.xml"), "keeps the feature "
                            + feature
                            + "; choose its version for " + namespace)));
        }
        List<String> notChecked = notChecked(application, used);
        return namespace.servers().stream().map(server -> new Verdict(application.name(), server,
                changes.stream().filter(change -> change.servers().contains(server)).toList(), notChecked)).toList();
    }

    private List<String> notChecked(Application application, Set<String> used) {
        List<String> all = new ArrayList<>(NEVER_CHECKED);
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
                .map(Finding::kind).filter(kind -> kind != Kind.AUTHENTICATION_ALIAS && !BREAKING.contains(kind)))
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

    /** Returns what the application's strings name of the old server, and a new one does not have. */
    private List<Change> strings(Application application) {
        Set<String> beanNames = application.modules().stream()
                .flatMap(module -> module.components().settings().beanNames().stream()).collect(Collectors.toSet());
        List<Change> changes = new ArrayList<>();
        application.contents().strings().files().forEach((text, file) -> {
            if (runtime.lost().containsKey(text)) {
                changes.add(new Change(runtime.lost().get(text), file, "names " + text + ", which the old server set "
                        + "and the new one does not get; set it there"));
            } else if (!runtime.names().containsKey(text) && resources.find(text).isEmpty()) {
                NamedStrings.change(text, file, beanNames).map(change -> change.onlyOn(resources.origin.others()))
                        .ifPresent(changes::add);
            }
        });
        return changes.stream().map(Change::whenCalled).toList();
    }

    /** A string may be a part of a reference's name, and then is not a global one. */
    private void namedResources(Application application, Set<Change> changes, Set<String> used) {
        Set<String> references = application.modules().stream().flatMap(module -> module.references().stream())
                .map(reference -> JndiNames.inEnvironment(reference.name())).collect(Collectors.toSet());
        application.contents().strings().files().forEach((text, file) -> {
            String name = JndiNames.plain(text);
            if (!used.contains(name) && !references.contains(text)
                    && (NamedStrings.isResource(text) || resources.find(name).isPresent())) {
                resource(name, file, used).forEach(change -> changes.add(change.whenCalled()));
            }
        });
    }

    private void module(ModulePlan plan, Set<Change> changes, Set<String> used) {
        ModuleConfig module = plan.module();
        if (module.components().equals(Components.NONE)) { // it is mapped to other servers
            module.notes().forEach(note -> changes.add(new Change(note.source().file(), note.text())));
        }
        module.beans().forEach(bean -> bean(bean, changes, used));
        plan.references().forEach(bound -> {
            changes.addAll(resource(bound.jndiName(), bound.reference().source().file(), used));
            changes.addAll(faults(bound.reference().jndiName(), used).map(Change::whenCalled).toList());
        });
        for (String name : module.components().values()) {
            // an application can define a name in java:global itself, so only one of the old server's counts
            if ((JndiNames.isGlobal(name) || resources.origin.keptNames().contains(name))
                    && !runtime.names().containsKey(name)) {
                changes.add(new Change(resources.origin.lacking(name), module.source().file(),
                        "has the value of " + name + " injected; bind that name on the new server"));
            }
        }
        for (String name : module.components().lookups()) {
            boolean injected = module.components().injected().contains(name);
            resource(JndiNames.plain(name), module.source().file(), used)
                    .forEach(change -> changes.add(injected ? change : change.whenCalled()));
            if (name.startsWith("java:")) {
                changes.add(new Change(TargetServer.WILDFLY.others(), module.source().file(), "looks up " + name
                        + ", a name that only WildFly can have; look up " + JndiNames.plain(name)).whenCalled());
            }
        }
    }

    private void bean(BeanBinding bean, Set<Change> changes, Set<String> used) {
        PortPlan port = ports.get(bean);
        Path file = bean.source().file();
        if (port == null) {
            changes.add(new Change(file, "has bean " + bean.bean() + " without a listener port or an IBM MQ activation "
                    + "specification; bind it and migrate again"));
        } else if (!port.lookups().containsKey(PortPlan.FACTORY) || !(port.lookups().containsKey(PortPlan.DESTINATION)
                || port.activation().containsKey("queueName") || port.activation().containsKey("topicName"))) {
            changes.add(new Change(file, "has bean " + bean.bean() + ", whose port " + port.name() + " lacks an IBM MQ "
                    + "connection factory or a destination; see the findings"));
        } else {
            Stream.concat(port.lookups().values().stream(), Stream.of(bean.activationSpec()))
                    .filter(name -> !name.isEmpty()).flatMap(name -> faults(name, used)).forEach(changes::add);
            changes.addAll(new PortCheck(port, bean, resources).changes());
        }
    }

    private List<Change> resource(String jndiName, Path file, Set<String> used) {
        List<Change> changes = new ArrayList<>(faults(jndiName, used).map(Change::whenCalled).toList());
        Optional<DataSourcePlan> dataSource = resources.dataSources.all().stream()
                .filter(one -> one.jndiName().equals(jndiName)).findFirst();
        if (dataSource.isPresent()) {
            changes.addAll(resources.dataSources.refusals(jndiName));
            dataSource.get().jars().stream().filter(jar -> jar.original().isEmpty()).forEach(jar -> changes.add(
                    new Change(file, "needs the driver of " + jndiName + "; copy it to " + jar.path())));
        } else if (JndiNames.isGlobal(jndiName) && !isCreated(jndiName)) {
            changes.add(new Change(resources.origin.lacking(jndiName), file, "needs the resource " + jndiName
                    + "; create it on the new server"));
        }
        return changes;
    }

    private boolean isCreated(String jndiName) {
        if (resources.destinations.has(jndiName) || resources.factories.has(jndiName)) {
            return true;
        }
        return runtime.names().containsKey(jndiName)
                || resources.dataSources.all().stream().anyMatch(one -> one.jndiName().equals(jndiName));
    }

    /** Notes that the application uses a resource, and returns the findings that keep that from working. */
    private Stream<Change> faults(String jndiName, Set<String> used) {
        used.add(jndiName);
        return resources.findings.about(jndiName).stream().filter(finding -> BREAKING.contains(finding.kind()))
                .map(finding -> new Change(finding.source().file(), "has a finding (" + finding.kind().id() + "): "
                        + finding.text()));
    }
}
