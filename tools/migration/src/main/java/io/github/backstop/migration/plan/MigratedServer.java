// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.verdict.ServerFacts;
import io.github.backstop.migration.plan.Finding.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The new server as a verdict sees it. Its data sources are made while the applications are planned. */
record MigratedServer(ServerResources resources, Map<BeanBinding, PortPlan> ports, Namespace namespace,
                      ServerRuntime runtime) implements ServerFacts {
    /** Findings about a resource that keep it from working. Whether the others matter, only the user knows. */
    static final Set<Kind> BREAKING = Set.of(Kind.VALUE_NOT_ALLOWED, Kind.NOT_FOUND, Kind.BINDINGS_TRANSPORT);

    @Override
    public boolean hasPools() {
        return !resources.factories.isEmpty();
    }

    @Override
    public Optional<PoolPlan> pool(String jndiName) {
        return resources.factories.find(jndiName);
    }

    @Override
    public boolean hasDestination(String jndiName) {
        return resources.destinations.has(jndiName);
    }

    @Override
    public Optional<DataSourcePlan> dataSource(String jndiName) {
        return resources.dataSources.all().stream().filter(one -> one.jndiName().equals(jndiName)).findFirst();
    }

    @Override
    public boolean isKnown(String jndiName) {
        return resources.find(jndiName).isPresent();
    }

    @Override
    public List<Change> faults(String jndiName) {
        return resources.findings.about(jndiName).stream().filter(finding -> BREAKING.contains(finding.kind()))
                .map(finding -> new Change(finding.source().file(), "has a finding (" + finding.kind().id() + "): "
                        + finding.text())).toList();
    }

    @Override
    public List<Change> driverRefusals(String jndiName) {
        return resources.dataSources.refusals(jndiName);
    }

    @Override
    public Optional<PortPlan> port(BeanBinding bean) {
        return Optional.ofNullable(ports.get(bean));
    }

    @Override
    public Optional<String> gap(BeanBinding bean) {
        PortPlan port = ports.get(bean);
        if (port == null) {
            return Optional.of(" without a listener port or an IBM MQ activation specification. Bind it and migrate "
                    + "again");
        }
        boolean hasDestination = port.namesItsDestination() || port.activation().containsKey("queueName")
                || port.activation().containsKey("topicName");
        if (port.lookups().containsKey(PortPlan.FACTORY) && hasDestination) {
            return Optional.empty();
        }
        return Optional.of(", whose port " + port.name() + " lacks an IBM MQ connection factory or a destination. See "
                + "the findings");
    }

    @Override
    public List<String> leftBehind(BeanBinding bean) {
        return resources.leftBehind.getOrDefault(bean, List.of());
    }
}
