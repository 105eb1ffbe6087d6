// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One production server. Factories, destinations and data sources are given by their JNDI names, without a server's
 * prefix, and the rest by their names.
 *
 * @param adapter       the properties of the resource adapter itself
 * @param queueManagers the connection properties that each queue manager's factories share
 * @param console       empty if the server has none
 */
public record Description(Server server, Map<String, String> adapter, Map<String, Map<String, String>> queueManagers,
                          Map<String, Factory> factories, Map<String, Destination> destinations,
                          Map<String, Port> ports, Map<String, DataSource> dataSources,
                          Map<String, Application> applications, Optional<Console> console) {
    /** The properties that say where a queue manager is, in the order in which they are written. */
    public static final List<String> ADDRESS = List.of("ccdtURL", "connectionNameList", "hostName", "port", "channel",
            "queueManager");
    private static final Set<String> FILES = Set.of("sslKeyStore", "sslTrustStore", "passwordFile", "tokenFile");

    public Description {
        adapter = Ordered.copy(adapter);
        queueManagers = Ordered.copy(Ordered.mapped(queueManagers, Ordered::copy));
        factories = Ordered.copy(factories);
        destinations = Ordered.copy(destinations);
        ports = Ordered.copy(ports);
        dataSources = Ordered.copy(dataSources);
        applications = Ordered.copy(applications);
    }

    /** Returns a factory's properties over those of its queue manager, with the address first. */
    public Map<String, String> connection(Factory factory) {
        Map<String, String> all = new LinkedHashMap<>(queueManagers.getOrDefault(factory.queueManager(), Map.of()));
        all.putAll(factory.properties());
        if (!factory.queueManager().isEmpty()) {
            all.put("queueManager", factory.queueManager());
        }
        Map<String, String> connection = address(all);
        connection.putAll(all);
        return connection;
    }

    /** Returns the address and the client id. */
    private static Map<String, String> address(Map<String, String> connection) {
        Map<String, String> address = new LinkedHashMap<>();
        Stream.concat(ADDRESS.stream(), Stream.of("clientId")).filter(connection::containsKey)
                .forEach(name -> address.put(name, connection.get(name)));
        return address;
    }

    /**
     * Returns what each bean of a port is activated with: the port's own {@code activation}, after the port's name, its
     * queue or topic, and its factory's address and client id. Of those, it leaves out any that has a variable.
     */
    public Map<String, String> activation(Port port) {
        Map<String, String> implied = new LinkedHashMap<>(Map.of("listenerPort", port.name()));
        Destination destination = destinations.get(port.destinationLookup());
        if (destination != null && destination.isTopic()) {
            implied.put("destinationType", "jakarta.jms.Topic");
            implied.put("topicName", destination.baseName());
        } else if (destination != null) {
            implied.put("queueName", destination.baseName());
        } else if (port.properties().containsKey("queueName")) {
            implied.put("queueName", port.properties().get("queueName"));
        }
        Factory factory = factories.get(port.connectionFactoryLookup());
        if (factory != null) {
            implied.putAll(address(connection(factory)));
        }
        implied.values().removeIf(value -> !Variables.in(value).isEmpty());
        implied.putAll(port.activation());
        return implied;
    }

    /** Returns {@link #activation(Port)} with the bean's own values over it. */
    public Map<String, String> activation(Port port, Bean bean) {
        Map<String, String> all = activation(port);
        all.putAll(bean.activation());
        return all;
    }

    /** Returns the names of all variables, in the order of the file. */
    public Set<String> variables() {
        List<Map<String, String>> maps = new ArrayList<>(List.of(server.properties(), server.jndiStrings(), adapter));
        maps.add(Ordered.mapped(factories, Factory::queueManager));
        maps.addAll(queueManagers.values());
        factories.values().forEach(factory -> maps.add(factory.properties()));
        destinations.values().forEach(destination -> maps.add(destination.properties()));
        ports.values().forEach(port -> maps.addAll(List.of(port.properties(), port.activation())));
        dataSources.values().forEach(dataSource -> maps.add(dataSource.properties()));
        applications.values().forEach(application -> application.beans().forEach(bean -> maps.add(bean.activation())));
        console.ifPresent(one -> maps.add(Map.of("operatorPassword", one.operatorPassword())));
        return maps.stream().flatMap(map -> map.values().stream()).flatMap(value -> Variables.in(value).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Changes the path of each archive, driver, key store and password file, unless it starts with a variable. */
    public Description withFiles(UnaryOperator<String> change) {
        UnaryOperator<String> path = old -> old.isEmpty() || old.startsWith("${") ? old : change.apply(old);
        UnaryOperator<Map<String, String>> paths = properties -> {
            Map<String, String> changed = new LinkedHashMap<>(properties);
            changed.replaceAll((name, value) -> FILES.contains(name) ? path.apply(value) : value);
            return changed;
        };
        return new Description(server, paths.apply(adapter), Ordered.mapped(queueManagers, paths),
                Ordered.mapped(factories, factory -> factory.with(paths.apply(factory.properties()))), destinations,
                ports, Ordered.mapped(dataSources, one -> one.withDrivers(one.drivers().stream().map(path).toList())),
                Ordered.mapped(applications, one -> one.withArchive(path.apply(one.archive()))), console);
    }
}
