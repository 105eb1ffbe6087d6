// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.resolve;

import io.github.backstop.description.application.DatabaseVendor;
import io.github.backstop.description.application.DriverClass;
import io.github.backstop.description.application.TransactionLevel;
import io.github.backstop.description.model.DataSource;
import io.github.backstop.description.model.DefaultNames;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Factory;
import io.github.backstop.description.model.Variables;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.DriverTimeouts;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.UniqueNames;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The factories, destinations and data sources of a description, by their JNDI names. */
final class DescribedResources {
    final Map<String, PoolPlan> pools = new LinkedHashMap<>();
    final Map<String, DestinationPlan> destinations = new LinkedHashMap<>();
    final Map<String, DataSourcePlan> dataSources = new LinkedHashMap<>();
    private final Map<String, DataSourcePlan.DriverJar> jars = new HashMap<>();
    private final UniqueNames jarNames = new UniqueNames();
    private final Map<List<Object>, DriverClass> drivers = new HashMap<>();

    DescribedResources(Description description) {
        description.factories().forEach((name, factory) -> pools.put(name, pool(description, factory)));
        description.destinations().forEach((name, one) -> destinations.put(name,
                new DestinationPlan(name, one.type(), known(one.properties()), variables(one.properties()))));
        description.dataSources().forEach((name, one) -> dataSources.put(name, dataSource(one)));
    }

    private static PoolPlan pool(Description description, Factory factory) {
        Map<String, String> connection = description.connection(factory);
        TransactionLevel level = Stream.of(TransactionLevel.values())
                .filter(one -> one.toString().equalsIgnoreCase(factory.transactionSupport())).findFirst().orElseThrow();
        return new PoolPlan(factory.jndiName(), level, factory.poolSize(), known(connection), factory.type(),
                variables(connection), factory.name(), factory.securityApplication());
    }

    private DataSourcePlan dataSource(DataSource source) {
        List<DataSourcePlan.DriverJar> own = source.drivers().stream()
                .map(path -> jars.computeIfAbsent(path, this::jar)).distinct().toList();
        DataSourcePlan plan = new DataSourcePlan(source.jndiName(), source.name(), source.className(), source.xa(),
                source.poolSize().isEmpty() ? 0 : Integer.parseInt(source.poolSize()), own,
                known(source.properties()), variables(source.properties()), source.isolation());
        DatabaseVendor.of(source.className()).filter(any -> source.xa()).ifPresent(vendor -> {
            DriverTimeouts timeouts = new DriverTimeouts(vendor, driver(plan), plan.properties(), plan.secrets());
            vendor.timeouts().stream().filter(timeout -> !mentions(source, timeout)).forEach(timeouts::put);
        });
        return plan;
    }

    /** Even a timeout of 0 is the team's decision. It can stand within a URL. */
    private static boolean mentions(DataSource source, String timeout) {
        String name = timeout.substring(0, timeout.indexOf('=') + 1);
        return source.properties().toString().toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT));
    }

    /** The servers' commands take a jar's name unquoted. */
    private DataSourcePlan.DriverJar jar(String path) {
        String name = DefaultNames.plain(path.replaceAll("^.*[/\\\\]|\\.jar$", ""));
        return new DataSourcePlan.DriverJar("drivers/" + jarNames.claim(name) + ".jar",
                Optional.of(Path.of(path)).filter(Files::isRegularFile).filter(Files::isReadable));
    }

    DriverClass driver(DataSourcePlan source) {
        return drivers.computeIfAbsent(List.of(source.className(), source.jars()), key -> new DriverClass(
                source.className(), source.jars().stream().flatMap(jar -> jar.original().stream()).toList()));
    }

    ApplicationPlan.Target target(String jndiName) {
        if (pools.containsKey(jndiName) || dataSources.containsKey(jndiName)) {
            return ApplicationPlan.Target.FACTORY;
        }
        return destinations.containsKey(jndiName) ? ApplicationPlan.Target.DESTINATION : ApplicationPlan.Target.OTHER;
    }

    private static Map<String, String> known(Map<String, String> properties) {
        Map<String, String> known = new LinkedHashMap<>(properties);
        known.values().removeIf(value -> Variables.whole(value).isPresent());
        return known;
    }

    private static Map<String, Placeholder> variables(Map<String, String> properties) {
        Map<String, Placeholder> variables = new LinkedHashMap<>();
        properties.forEach((name, value) ->
                Variables.whole(value).ifPresent(variable -> variables.put(name, new Placeholder(variable, name))));
        return variables;
    }
}
