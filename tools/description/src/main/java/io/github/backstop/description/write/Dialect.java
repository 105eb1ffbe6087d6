// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How each server spells literal text, environment variables and global JNDI names. */
public record Dialect(TargetServer server, Origin origin, Set<String> created, Map<String, PoolPlan> pools) {
    public Dialect(TargetServer server, Installation plan) {
        this(server, plan.origin(), Stream.of(plan.pools().stream().map(PoolPlan::jndiName),
                plan.destinations().stream().map(DestinationPlan::jndiName),
                plan.dataSources().stream().map(DataSourcePlan::jndiName)).flatMap(names -> names)
                .collect(Collectors.toSet()),
                plan.pools().stream().collect(Collectors.toMap(PoolPlan::jndiName, pool -> pool, (one, same) -> one)));
    }


    /**
     * Keeps the server from expanding an expression. Payara and Liberty have no escape for that, and WildFly expands an
     * adapter's properties a second time after it has removed its own.
     */
    public static String text(String value) {
        return value.replace("${", "$_{");
    }

    public static Map<String, String> text(Map<String, String> properties) {
        Map<String, String> escaped = new LinkedHashMap<>(properties);
        escaped.replaceAll((name, value) -> text(value));
        return escaped;
    }

    /** The input's variables stay variables, and everything else is text. */
    public Map<String, String> values(Map<String, String> properties) {
        Map<String, String> spelt = new LinkedHashMap<>(properties);
        spelt.replaceAll((name, value) -> origin.spell(value, Dialect::text, this::variable));
        return spelt;
    }

    private String variable(String name) {
        return Optional.ofNullable(origin.variables().get(name)).map(Origin.Variable::ownExpression)
                .filter(own -> !own.isEmpty() && !origin.others().contains(server))
                .orElse((server == TargetServer.PAYARA ? "${ENV=" : "${env.") + name + "}");
    }

    public String jndi(String old) {
        String name = created.contains(old) && origin.others().contains(server) ? JndiNames.allowedOn(server, old)
                : old;
        return server == TargetServer.WILDFLY && !name.startsWith("java:")
                ? (name.startsWith("jboss/") ? "java:" : "java:/") + name : name;
    }

    public Map<String, String> properties(PoolPlan pool) {
        return properties(pool.properties(), pool.secrets());
    }

    public Map<String, String> properties(DataSourcePlan dataSource) {
        return properties(dataSource.properties(), dataSource.secrets());
    }

    /** A destination that can be cast to IBM's classes takes all but its names in one property. */
    public Map<String, String> properties(DestinationPlan destination, boolean castable) {
        Map<String, String> all = properties(destination.properties(), destination.variables());
        return castable ? Packed.OPTIONS.pack(all) : all;
    }

    private Map<String, String> properties(Map<String, String> known, Map<String, Placeholder> secrets) {
        Map<String, String> all = values(known);
        secrets.forEach((name, secret) -> all.put(name, variable(secret.variable())));
        return all;
    }

    public Map<String, String> properties(PortPlan port) {
        return values(port.administered(this::jndi));
    }

    public Map<String, String> activation(PortPlan port, BeanBinding bean, Namespace namespace) {
        Map<String, String> activation = port.binding(bean, server, this::jndi);
        activation.computeIfPresent("destinationType", (name, type) -> type.replace("jakarta.", namespace + "."));
        // the adapter validates a bean's address before it reads the factory, which then overrides it
        Map<String, Placeholder> variables = new LinkedHashMap<>();
        Optional.ofNullable(port.lookups().get("connectionFactoryLookup")).map(pools::get)
                .ifPresent(factory -> variables.putAll(factory.secrets()));
        variables.keySet().removeIf(name -> !origin.needsFactorysVariable(activation.getOrDefault(name, "")));
        return properties(activation, variables);
    }
}
