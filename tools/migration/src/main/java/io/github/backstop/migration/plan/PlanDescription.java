// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.model.Application;
import io.github.backstop.description.model.Console;
import io.github.backstop.description.model.DataSource;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Destination;
import io.github.backstop.description.model.Factory;
import io.github.backstop.description.model.Port;
import io.github.backstop.description.model.Server;
import io.github.backstop.description.model.Variables;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.write.Dialect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Makes the description that a migration hands over to the team. */
final class PlanDescription {
    /** What belongs to one factory, even if a queue manager has no other. */
    private static final Set<String> OF_A_FACTORY = Set.of("queueManager", "clientId", "applicationSessions");
    private static final Pattern OF_A_BEAN = Pattern.compile("subscription.*|sharedSubscription|messageSelector");

    private final ServerPlan plan;
    private final Map<String, Map<String, String>> queueManagers = new LinkedHashMap<>();
    private final Map<String, Factory> factories = new LinkedHashMap<>();
    private final Map<String, Destination> destinations = new LinkedHashMap<>();
    private final Map<String, Port> ports = new LinkedHashMap<>();
    private final Map<String, DataSource> dataSources = new LinkedHashMap<>();
    private final ApplicationEntries applications;

    private PlanDescription(ServerPlan plan) {
        this.plan = plan;
        applications = new ApplicationEntries(plan);
    }

    static Description of(ServerPlan plan) {
        PlanDescription parts = new PlanDescription(plan);
        plan.pools().forEach(parts::shareConnection);
        plan.pools().forEach(parts::factory);
        plan.destinations().forEach(one -> parts.destinations.put(Dialect.text(one.jndiName()),
                new Destination(Dialect.text(one.jndiName()), parts.values(one.properties(), one.variables()))));
        plan.dataSources().forEach(parts::dataSource);
        Description resources = parts.description(Map.of());
        plan.ports().forEach(port -> parts.port(port, resources));
        return parts.description(parts.applications.all());
    }

    private Description description(Map<String, Application> entries) {
        var runtime = plan.setup().runtime();
        String timeout = runtime.timeout().isPresent() ? String.valueOf(runtime.timeout().getAsInt()) : "";
        return new Description(new Server(plan.namespace().toString(), timeout, runtime.properties(), runtime.names()),
                Map.of(), queueManagers, factories, destinations, ports, dataSources, entries,
                Optional.of(new Console(Variables.reference("OPERATOR_PASSWORD"))));
    }

    /** A queue manager gets what all its factories have in common. */
    private void shareConnection(PoolPlan pool) {
        Map<String, String> connection = values(pool.properties(), pool.secrets());
        String name = connection.get("queueManager");
        if (name != null) {
            connection.keySet().removeAll(OF_A_FACTORY);
            queueManagers.computeIfAbsent(name, first -> connection).entrySet().retainAll(connection.entrySet());
        }
    }

    private void factory(PoolPlan pool) {
        Map<String, String> own = values(pool.properties(), pool.secrets());
        String queueManager = Objects.requireNonNullElse(own.remove("queueManager"), "");
        own.keySet().removeAll(queueManagers.getOrDefault(queueManager, Map.of()).keySet());
        String jndiName = Dialect.text(pool.jndiName());
        factories.put(jndiName, new Factory(jndiName, pool.name(), pool.type(), queueManager, pool.maximum(),
                pool.transactions().toString(), pool.securityApplication(), own));
    }

    private void dataSource(DataSourcePlan source) {
        String jndiName = Dialect.text(source.jndiName());
        dataSources.put(jndiName, new DataSource(jndiName, source.name(), source.className(), source.xa(),
                source.jars().stream().map(DataSourcePlan.DriverJar::path).toList(), String.valueOf(source.maximum()),
                source.isolation(), values(source.properties(), source.secrets())));
    }

    private void port(PortPlan port, Description resources) {
        String name = Dialect.text(port.name());
        Map<String, String> properties = values(port.administered(UnaryOperator.identity()), Map.of());
        Map<String, String> activation = values(port.activation(), Map.of());
        activation.entrySet().removeAll(resources.activation(new Port(name, "", properties, Map.of(), List.of()))
                .entrySet());
        activation.remove("listenerPort");
        if (port.lookups().containsKey(PortPlan.FACTORY)) {
            activation.keySet().removeAll(Description.ADDRESS);
        }
        List<BeanBinding> beans = port.beans().stream().filter(bean -> !bean.application().isEmpty()).toList();
        Map<String, String> ofBean = new LinkedHashMap<>(activation);
        ofBean.keySet().removeIf(key -> beans.size() != port.beans().size() || beans.isEmpty()
                || !OF_A_BEAN.matcher(key).matches());
        activation.keySet().removeAll(ofBean.keySet());
        beans.forEach(bean -> applications.bind(bean, name, ofBean));
        ports.put(name, new Port(name, port.jndiName(), properties, activation, port.beans().stream()
                .filter(bean -> bean.application().isEmpty()).map(BeanBinding::activationSpec).toList()));
    }

    /** The input's variables stay variables. Any other expression becomes text that no server expands. */
    private Map<String, String> values(Map<String, String> known, Map<String, Placeholder> secrets) {
        Map<String, String> values = new LinkedHashMap<>(known);
        values.values().removeIf(String::isBlank);
        values.replaceAll((name, value) -> plan.origin().spell(value, Dialect::text, Variables::reference));
        secrets.forEach((name, secret) -> values.put(name, Variables.reference(secret.variable())));
        return values;
    }
}
