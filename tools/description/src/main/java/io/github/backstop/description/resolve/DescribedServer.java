// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.resolve;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.verdict.ServerFacts;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A described server as a verdict sees it. */
final class DescribedServer implements ServerFacts {
    /** The port and its factory decide these. */
    private static final String OF_THE_PORT = "destination.*|(queue|topic)Name|useJNDI|connectionFactoryLookup"
            + "|resourceAdapter|listenerPort(Jndi)?|user[nN]ame|password|transportType|clientID|maxMessages";

    private final Installation plan;
    private final DescribedResources resources;
    private final Path file;
    private final Map<BeanBinding, PortPlan> ports;

    DescribedServer(Installation plan, DescribedResources resources, Path file) {
        this.plan = plan;
        this.resources = resources;
        this.file = file;
        ports = PortPlan.byBean(plan.ports());
    }

    @Override
    public Namespace namespace() {
        return plan.namespace();
    }

    @Override
    public ServerRuntime runtime() {
        return plan.setup().runtime();
    }

    @Override
    public boolean hasPools() {
        return !plan.pools().isEmpty();
    }

    @Override
    public Optional<PoolPlan> pool(String jndiName) {
        return Optional.ofNullable(resources.pools.get(jndiName));
    }

    @Override
    public boolean hasDestination(String jndiName) {
        return resources.destinations.containsKey(jndiName);
    }

    @Override
    public Optional<DataSourcePlan> dataSource(String jndiName) {
        return Optional.ofNullable(resources.dataSources.get(jndiName));
    }

    @Override
    public boolean isKnown(String jndiName) {
        return resources.target(jndiName) != ApplicationPlan.Target.OTHER;
    }

    /** The description has been validated. */
    @Override
    public List<Change> faults(String jndiName) {
        return List.of();
    }

    @Override
    public List<Change> driverRefusals(String jndiName) {
        DataSourcePlan source = resources.dataSources.get(jndiName);
        if (!resources.driver(source).isRead() && !source.className().startsWith("io.github.backstop.")) {
            return List.of(new Change(file, "gives " + jndiName + " the class " + source.className() + ", which its "
                    + "drivers do not have in full. Correct it, or add the jar").onServer());
        }
        return List.of(); // a property that nothing takes has been refused
    }

    @Override
    public Optional<PortPlan> port(BeanBinding bean) {
        return Optional.ofNullable(ports.get(bean));
    }

    @Override
    public Optional<String> gap(BeanBinding bean) {
        PortPlan port = ports.get(bean);
        boolean named = Stream.of(port.activation(bean), bean.declared(), plan.adapter())
                .flatMap(properties -> properties.keySet().stream())
                .anyMatch(name -> name.matches("destination(Lookup)?|(queue|topic)Name|delegateClass"));
        return named || port.namesItsDestination() ? Optional.empty() : Optional.of(", whose port " + port.name()
                + " has no queue. Give the port queueName or destinationLookup");
    }

    /** What the bean declares itself stays in the archive, but the descriptors of a server are replaced. */
    @Override
    public List<String> leftBehind(BeanBinding bean) {
        PortPlan port = ports.get(bean);
        Set<String> settled = new HashSet<>(PoolPlan.ADDRESS);
        settled.addAll(port.activation(bean).keySet());
        settled.addAll(port.settings().keySet());
        pool(port.lookups().get(PortPlan.FACTORY)).ifPresent(pool -> settled.addAll(pool.withVariables().keySet()));
        if (settled.contains("maximumSessions")) {
            settled.add("maxPoolDepth");
        }
        return bean.properties().keySet().stream().filter(name -> !settled.contains(name)
                && !name.matches(OF_THE_PORT) && !bean.declared().containsKey(name)).toList();
    }
}
