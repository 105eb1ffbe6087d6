// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.verdict;

import io.github.backstop.description.application.ArchiveContents;
import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.Components;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.NamedStrings;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.plan.ApplicationPlan.ModulePlan;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.PortPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what stands in one application's way on each new server, once secrets.env is filled in. */
public final class ApplicationCheck {
    private static final List<String> NEVER_CHECKED = List.of("names that code computes or reads from outside the "
            + "archive", "the code of well-known frameworks", "whether the queues and databases accept its users");

    private final ServerFacts facts;
    private final Origin origin;
    private final Application application;
    private final List<ModulePlan> modules;
    private final Set<Change> changes = new LinkedHashSet<>();
    private final Set<String> used = new LinkedHashSet<>();

    /** @param origin of this application */
    public ApplicationCheck(ServerFacts facts, Origin origin, Application application, List<ModulePlan> modules) {
        this.facts = facts;
        this.origin = origin;
        this.application = application;
        this.modules = modules;
    }

    /** Returns what its code and descriptors need. */
    public Set<Change> ofCode() {
        ArchiveContents contents = application.contents();
        Set<Change> found = new LinkedHashSet<>(contents.changes(facts.namespace(), origin.others()));
        found.addAll(contents.missingLibraries(origin.others()));
        modules.forEach(module -> found.addAll(module.module().components().changes()));
        found.addAll(UnsettledMessaging.of(facts, origin, application));
        found.addAll(strings());
        contents.clientModules().changes(this::isCreated).forEach(change -> found.add(change.onServer()));
        if (origin.isIbmAdapter()) { // WebSphere's factories honoured a session's mode
            found.addAll(contents.unsettledSessions());
        }
        return found;
    }

    /** Returns what its beans and references need of the server. */
    public Set<Change> ofBindings() {
        modules.forEach(this::module);
        application.contents().dataSources().forEach((name, file) -> changes.addAll(resource(name, file)));
        namedResources();
        application.contents().apis().uses(LibertyFeatures.SECURITY).ifPresent(file -> changes.add(
                new Change(origin.others(), file, "protects parts of itself with roles. Create the users and "
                        + "map the roles on the new server. A Liberty with remote beans also needs a key store, and "
                        + "starts no application without both").onServer()));
        return changes;
    }

    /** Returns the JNDI names that {@link #ofBindings} has found in use. */
    public Set<String> used() {
        return used;
    }

    /** @param others what the caller has not checked, besides what nobody does */
    public List<Verdict> verdicts(Collection<Change> all, List<String> others) {
        List<String> notChecked = Stream.concat(NEVER_CHECKED.stream(), others.stream()).toList();
        return facts.namespace().servers().stream().map(server -> new Verdict(application.name(), server,
                all.stream().filter(change -> change.servers().contains(server)).toList(), notChecked)).toList();
    }

    /** Returns what the application's strings name of the old server, and a new one does not have. */
    private List<Change> strings() {
        Set<String> beanNames = application.modules().stream()
                .flatMap(module -> module.components().settings().beanNames().stream()).collect(Collectors.toSet());
        List<Change> found = new ArrayList<>();
        application.contents().strings().files().forEach((text, file) -> {
            if (facts.runtime().lost().containsKey(text)) {
                found.add(new Change(facts.runtime().lost().get(text), file, "names " + text + ", which the old server "
                        + "set and the new one does not get. Set it there"));
            } else if (!facts.runtime().names().containsKey(text) && !facts.isKnown(text)) {
                NamedStrings.change(text, file, beanNames).map(change -> change.onlyOn(origin.others()))
                        .ifPresent(found::add);
            }
        });
        return found.stream().map(Change::whenCalled).toList();
    }

    /** A string may be a part of a reference's name, and then is not a global one. */
    private void namedResources() {
        Set<String> references = application.modules().stream().flatMap(module -> module.references().stream())
                .map(reference -> JndiNames.inEnvironment(reference.name())).collect(Collectors.toSet());
        application.contents().strings().files().forEach((text, file) -> {
            String name = JndiNames.plain(text);
            if (!used.contains(name) && !references.contains(text)
                    && (NamedStrings.isResource(text) || facts.isKnown(name))) {
                resource(name, file).forEach(change -> changes.add(change.whenCalled()));
            }
        });
    }

    private void module(ModulePlan plan) {
        ModuleConfig module = plan.module();
        if (module.components().equals(Components.NONE)) { // it is mapped to other servers
            module.notes().forEach(note -> changes.add(new Change(note.source().file(), note.text())));
        }
        module.beans().forEach(bean -> bean(bean));
        plan.references().forEach(bound -> {
            changes.addAll(resource(bound.jndiName(), bound.reference().source().file()));
            changes.addAll(faults(bound.reference().jndiName()).map(Change::whenCalled).toList());
        });
        for (String name : module.components().values()) {
            // an application can define a name in java:global itself, so only one of the old server's counts
            if ((JndiNames.isGlobal(name) || origin.keptNames().contains(name))
                    && !facts.runtime().names().containsKey(name)) {
                changes.add(new Change(origin.lacking(name), module.source().file(),
                        "has the value of " + name + " injected. Bind that name on the new server").onServer());
            }
        }
        for (String name : module.components().lookups()) {
            boolean injected = module.components().injected().contains(name);
            resource(JndiNames.plain(name), module.source().file())
                    .forEach(change -> changes.add(injected ? change : change.whenCalled()));
            if (name.startsWith("java:")) {
                changes.add(new Change(TargetServer.WILDFLY.others(), module.source().file(), "looks up " + name
                        + ", a name that only WildFly can have. Look up " + JndiNames.plain(name)).whenCalled());
            }
        }
    }

    private void bean(BeanBinding bean) {
        Optional<String> gap = facts.gap(bean);
        if (gap.isPresent()) {
            changes.add(new Change(bean.source().file(), "has bean " + bean.bean() + gap.get()));
            return;
        }
        PortPlan port = facts.port(bean).orElseThrow();
        Stream.concat(port.lookups().values().stream(), Stream.of(bean.activationSpec()))
                .filter(name -> !name.isEmpty()).flatMap(this::faults).forEach(changes::add);
        changes.addAll(new PortCheck(port, bean, origin, facts).changes());
    }

    private List<Change> resource(String jndiName, Path file) {
        List<Change> found = new ArrayList<>(faults(jndiName).map(Change::whenCalled).toList());
        Optional<DataSourcePlan> dataSource = facts.dataSource(jndiName);
        if (dataSource.isPresent()) {
            found.addAll(facts.driverRefusals(jndiName));
            dataSource.get().jars().stream().filter(jar -> jar.original().isEmpty()).forEach(jar -> found.add(
                    new Change(file, "needs the driver of " + jndiName + ". Copy it to " + jar.path())));
        } else if (JndiNames.isGlobal(jndiName) && !isCreated(jndiName)) {
            found.add(new Change(origin.lacking(jndiName), file, "needs the resource " + jndiName
                    + ". Create it on the new server").onServer());
        }
        return found;
    }

    private boolean isCreated(String jndiName) {
        if (facts.hasDestination(jndiName) || facts.pool(jndiName).isPresent()) {
            return true;
        }
        return facts.runtime().names().containsKey(jndiName) || facts.dataSource(jndiName).isPresent();
    }

    /** Notes that the application uses a resource, and returns what keeps that from working. */
    private Stream<Change> faults(String jndiName) {
        used.add(jndiName);
        return facts.faults(jndiName).stream();
    }
}
