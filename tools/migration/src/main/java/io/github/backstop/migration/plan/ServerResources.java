// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.DefinedResources;
import io.github.backstop.description.application.DestinationDefinition;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.plan.UniqueNames;
import io.github.backstop.description.rules.AdapterVerdict;
import io.github.backstop.description.verdict.TakenNames;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.cell.ListenerPortConfig;
import io.github.backstop.migration.cell.Resource;
import io.github.backstop.migration.cell.ServerConfig;
import io.github.backstop.migration.edit.ConfigEditor;
import io.github.backstop.migration.plan.Finding.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The resources that one server sees, and what they become. */
final class ServerResources {
    final Findings findings;
    final UniqueNames jndiNames = new UniqueNames();
    final Origin origin;
    final Destinations destinations;
    final Factories factories;
    final DataSources dataSources;
    /** The activation properties of each bean that its port did not get. */
    final Map<BeanBinding, List<String>> leftBehind = new HashMap<>();
    private final Map<String, DefinedResources> defined = new TreeMap<>();
    private final Cell cell;
    private final ServerConfig server;

    ServerResources(Cell cell, ServerConfig server, DriverJars drivers) {
        this.cell = cell;
        this.server = server;
        origin = cell.origin();
        cell.applications(server).forEach(one -> defined.put(one.name(), one.contents().defined()));
        findings = new Findings(origin.type() == Origin.Type.ARCHIVE);
        Credentials credentials = new Credentials(cell.security(), server, origin);
        destinations = new Destinations(findings, credentials, origin);
        factories = new Factories(findings, jndiNames, credentials, origin);
        dataSources = new DataSources(findings, jndiNames, credentials, drivers);
        cell.dataSources(server).forEach(resource -> jndiNames.claim(resource.jndiName()));
        Map<String, Long> ports = server.ports().stream()
                .collect(Collectors.groupingBy(ListenerPortConfig::connectionFactory, Collectors.counting()));
        Set<String> specifications = cell.beans(server).stream()
                .filter(bean -> bean.port().isEmpty() && !bean.bean().isEmpty()).map(BeanBinding::activationSpec)
                .collect(Collectors.toSet());
        cell.resources(server).forEach(resource -> jndiNames.claim(resource.jndiName()));
        for (Resource resource : cell.resources(server)) {
            if (!resource.isBound()) {
                leave(resource, "its JNDI name is missing, or repeated within its scope");
            } else if (!resource.isMq()) {
                leave(resource, "it does not belong to WebSphere's IBM MQ provider");
            } else if (resource.isFactory()) {
                factories.add(resource, ports.getOrDefault(resource.jndiName(), 0L));
            } else if (!resource.isActivationSpec()) {
                destinations.add(resource, origin.type() != Origin.Type.CELL);
            } else if (!specifications.contains(resource.jndiName())) {
                leave(resource, "no bean of this server is bound to it");
            }
        }
    }

    /** The edited files keep what the plan leaves out or respells. */
    void reportRefusalsOfEditedFiles() {
        for (Resource resource : cell.resources(server)) {
            Map<String, String> values = new HashMap<>(resource.values());
            values.remove("subscriptionDurability"); // the editor translates it
            reportKept(values, resource.source());
        }
        cell.beans(server).stream().filter(bean -> origin.type() == Origin.Type.WILDFLY
                && !bean.activationSpec().isEmpty()).forEach(bean -> reportKept(bean.properties(), bean.source()));
        defined.values().stream().flatMap(own -> own.inApplication().stream()).forEach(one -> findings.add(Kind.EDITED,
                new Source(one.file(), 1), "only the copy in apps/ defines " + one.name() + " on Backstop. The "
                        + "original still names IBM's adapter. To use the edited files, change the definition as "
                        + "docs/reference/existing-applications.md describes"));
    }

    private void reportKept(Map<String, String> values, Source source) {
        AdapterVerdict.ofConnection(values).forEach(refusal ->
                findings.add(Kind.EDITED, source, "the edited file keeps " + refusal + ". Correct that before you use "
                        + "the file"));
    }

    /** Call it after all references are bound. */
    void reportUnusedDataSources() {
        cell.dataSources(server).stream().filter(resource -> !dataSources.has(resource)).forEach(resource ->
                leave(resource, DataSources.canCreate(resource) ? "no application names it"
                        : "its provider names no driver"));
    }

    void leave(Resource resource, String reason) {
        String subject = resource.kind() + " " + resource.jndiName();
        // every profile has embedded Derby databases for WebSphere's own timers and samples
        if (!resource.get("provider.implementationClassName").startsWith("org.apache.derby.jdbc.Embedded")) {
            findings.add(Kind.NOT_MIGRATED, resource.source(), subject + " is not migrated: " + reason
                    + ". Its attributes are in report.txt, in case you need to create it");
        }
        findings.remark(subject + ": " + resource.values() + " (not migrated)");
    }

    Optional<Resource> find(String jndiName) {
        return cell.find(server, jndiName);
    }

    /** Finds a destination that the copy of an application defines on Backstop. */
    Optional<DestinationDefinition> definedBy(String application, String jndiName) {
        return Optional.ofNullable(defined.get(application)).flatMap(own -> own.destination(jndiName))
                .filter(any -> JndiNames.isScoped(jndiName));
    }

    /** Finds a resource, and reports it if it is missing. */
    Optional<Resource> require(String type, String jndiName, String user, Source source) {
        Optional<Resource> found = find(jndiName);
        if (found.isEmpty()) {
            findings.add(Kind.NOT_FOUND, source, type + " " + (jndiName.isEmpty() ? "(none)" : jndiName) + " of " + user
                    + " is defined at no scope that " + server.path() + " sees. It is not created, so " + user
                    + " cannot use it. Define it and migrate again");
        }
        return found;
    }

    Optional<ConfigEditor> editor() {
        return cell.editor();
    }

    List<Resource> ownResources(Application application) {
        return cell.ownResources(application);
    }

    List<Change> takenNames(Namespace namespace) {
        return TakenNames.clashes(factories.all(), destinations.all(), dataSources.all(), origin, namespace);
    }
}
