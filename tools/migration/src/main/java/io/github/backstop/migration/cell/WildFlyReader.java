// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.cell.WildFlyModel.Entry;
import io.github.backstop.migration.internal.EnvironmentVariable;
import io.github.backstop.migration.internal.JndiNames;
import io.github.backstop.migration.internal.Namespace;
import io.github.backstop.migration.internal.Origin;
import io.github.backstop.migration.internal.PropertyNames;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the resources of IBM's adapter from WildFly's model. Beans carry their own activation properties there. */
final class WildFlyReader {
    private static final Map<String, String> KINDS = Map.of("ManagedConnectionFactoryImpl", "MQConnectionFactory",
            "ManagedQueueConnectionFactoryImpl", "MQQueueConnectionFactory", "ManagedTopicConnectionFactoryImpl",
            "MQTopicConnectionFactory", "MQQueueProxy", ServerInput.QUEUE, "MQTopicProxy", ServerInput.TOPIC);
    /** Attributes at WildFly's defaults, and those that the written script sets by itself. */
    private static final Pattern UNCHANGED = Pattern.compile("(enabled|use-java-context|use-ccm|security-application"
            + "|sharable|enlistment)=true|(statistics-enabled|prefill|pool-prefill|use-strict-min|no-recovery)=false"
            + "|min-pool-size=0|(class-name|jndi-name|archive|module|slot|transaction-support)=.*");

    private final ServerInput server;
    private final WildFlyModel model;
    /** The properties of each of IBM's adapters, by the names that a bean may use for it. */
    private final Map<String, Map<String, String>> adapters = new LinkedHashMap<>();
    private Namespace namespace = Namespace.JAVAX;

    WildFlyReader(Path file, WildFlyModel model) {
        server = new ServerInput(file);
        this.model = model;
    }

    Cell read(List<Application> applications) throws UnreadableCellException {
        model.problems.forEach(server::note);
        for (Entry adapter : model.children(List.of("subsystem", "resource-adapters"), "resource-adapter")) {
            adapter(adapter);
        }
        if (adapters.isEmpty()) {
            throw new UnreadableCellException(server.source, "this WildFly configuration does not add IBM MQ's "
                    + "resource adapter (wmq.jmsra.rar)");
        }
        model.otherJndiNames.forEach(name -> server.keptNames.add(JndiNames.plain(model.resolve(name))));
        if (!model.others.isEmpty()) {
            server.note(model.others.values().iterator().next(), "also has " + model.others.keySet() + ", which is not "
                    + "carried over; keep it in WildFly's configuration, and remove only IBM's adapter there");
        }
        if (applications.isEmpty()) {
            server.note(server.source, "was given without applications, whose beans have their own activation "
                    + "properties; pass them with --ear to get ports that keep their retry limits, concurrency and "
                    + "the adapter's settings " + adapters.values().iterator().next());
        }
        return server.cell(ServerInput.rebind(applications, this::bind),
                new Origin(Origin.Type.WILDFLY, namespace, server.notes, server.keptNames));
    }

    private void adapter(Entry adapter) {
        List<Entry> resources = Stream.of("connection-definitions", "admin-objects")
                .flatMap(type -> model.children(adapter.address(), type).stream()).toList();
        String archive = model.resolve(adapter.get("archive"));
        String names = adapter.name() + archive + adapter.get("module") + resources.stream()
                .map(resource -> resource.get("class-name")).collect(Collectors.joining());
        if (!names.matches("(?i).*(wmq|com\\.ibm\\.mq).*")) {
            model.others.putIfAbsent("the adapter " + adapter.name(), adapter.source());
            resources.forEach(resource -> model.otherJndiNames.add(resource.get("jndi-name")));
            return;
        }
        namespace = names.contains("jakarta") ? Namespace.JAKARTA : namespace;
        Map<String, String> values = new LinkedHashMap<>();
        values(adapter, "").forEach((name, value) -> values.put("provider." + name, value));
        Stream.of(model.resolve(adapter.name()), archive).filter(name -> !name.isEmpty())
                .forEach(name -> adapters.put(withoutSuffix(name), values));
        resources.forEach(resource -> resource(resource, model.resolve(adapter.get("transaction-support"))));
    }

    private void resource(Entry resource, String transactions) {
        String className = resource.get("class-name");
        String kind = KINDS.getOrDefault(className.replaceFirst(".*\\.", ""), className);
        boolean factory = kind.endsWith("ConnectionFactory");
        Map<String, String> values = values(resource, factory ? "connectionPool." : "");
        if (factory) {
            String maximum = values.remove("connectionPool.max-pool-size");
            values.put("connectionPool.maxConnections", Objects.requireNonNullElse(maximum, "20"));
            values.put("XAEnabled", String.valueOf(transactions.isEmpty() || transactions.equals("XATransaction")));
        }
        server.add(kind, JndiNames.plain(model.resolve(resource.get("jndi-name"))), values, resource.source());
    }

    /** @param prefix for WildFly's own attributes */
    private Map<String, String> values(Entry resource, String prefix) {
        Map<String, String> values = new LinkedHashMap<>();
        resource.attributes().forEach((name, value) -> {
            if (!UNCHANGED.matcher(name + "=" + value).matches()) {
                values.put((name.contains("pool") ? prefix : "") + name,
                        ServerInput.masked(name, model.resolve(value)));
            }
        });
        model.children(resource.address(), "config-properties").forEach(property -> values.put(
                PropertyNames.canonical(property.name()),
                        ServerInput.masked(property.name(), model.resolve(property.get("value")))));
        return values;
    }

    private BeanBinding bind(BeanBinding bean) {
        Map<String, String> properties = new LinkedHashMap<>();
        bean.properties()
                .forEach((name, value) -> properties.put(name, ServerInput.masked(name, model.resolve(value))));
        Optional<Map<String,
                String>> adapter = adapterOf(Objects.requireNonNullElse(properties.remove("resourceAdapter"), ""),
                properties);
        if (adapter.isEmpty()) {
            return bean.boundTo("", "", properties);
        }
        properties.replaceAll((name, value) -> name.endsWith("Lookup") || (name.equals("destination")
                && "true".equalsIgnoreCase(properties.get("useJNDI"))) ? JndiNames.plain(value) : value);
        Map<String, String> values = new LinkedHashMap<>(adapter.get());
        values.put("name", bean.bean());
        String pool = model.attribute("default-mdb-instance-pool", "subsystem", "ejb3");
        values.put("maxEndpoints", model.attribute("max-pool-size", "subsystem", "ejb3",
                "strict-max-bean-instance-pool",
                pool.isEmpty() ? "mdb-strict-max-pool" : pool));
        String specification = bean.application() + "/" + bean.module() + "/" + bean.bean();
        server.add(ServerInput.SPECIFICATION, specification, values, bean.source());
        return bean.boundTo(specification, "", properties);
    }

    /** A script may not show the server's default adapter, so a bean's own properties decide then. */
    private Optional<Map<String, String>> adapterOf(String named, Map<String, String> properties) {
        String name = Stream.of(named, model.attribute("value", "system-property", "ejb.resource-adapter-name"),
                model.attribute("default-resource-adapter-name", "subsystem", "ejb3")).filter(one -> !one.isEmpty())
                .map(one -> EnvironmentVariable.of(one).map(EnvironmentVariable::defaultValue).orElse(one))
                .findFirst().orElse("");
        boolean ibm = name.isEmpty() || name.contains("wmq")
                || (named.isEmpty() && properties.containsKey("queueManager"));
        return Optional.ofNullable(adapters.get(withoutSuffix(name)))
                .or(() -> adapters.values().stream().filter(any -> ibm).findFirst());
    }

    private static String withoutSuffix(String adapter) {
        return adapter.replaceFirst("\\.rar$", "");
    }
}
