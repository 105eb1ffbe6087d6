// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.common.property.Spelling;
import io.github.backstop.connector.DestinationProperties;
import io.github.backstop.description.model.Application;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.DataSource;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Destination;
import io.github.backstop.description.model.Factory;
import io.github.backstop.description.model.Port;
import io.github.backstop.description.rules.AdapterVerdict;
import io.github.backstop.description.rules.Refusal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The rules between the values of a description: what its names refer to, and what the adapter refuses together. */
final class DescriptionRules {
    private final DescriptionFile file;
    private final Description description;
    private final List<Problem> problems = new ArrayList<>();
    /** What has each JNDI name, and each pool's name. */
    private final Map<List<String>, String> owners = new HashMap<>();
    private final Set<String> portsWithBeans = new HashSet<>();

    private DescriptionRules(DescriptionFile file) {
        this.file = file;
        description = file.description();
    }

    /** Expects that each value is valid by itself. */
    static List<Problem> problems(DescriptionFile file) {
        DescriptionRules rules = new DescriptionRules(file);
        Description description = file.description();
        rules.report(AdapterVerdict.ofConnection(description.adapter()), List.of(List.of("adapter")));
        description.factories().values().forEach(rules::factory);
        description.destinations().values().forEach(rules::destination);
        description.dataSources().values().forEach(rules::dataSource);
        description.applications().values().forEach(rules::application);
        description.ports().values().forEach(rules::port);
        return rules.problems;
    }

    private void factory(Factory factory) {
        List<String> at = List.of("factories", factory.jndiName());
        claim("JNDI name", factory.jndiName(), at);
        claim("pool name", factory.name(), at);
        if (!refers(factory.queueManager(), "queueManagers", description.queueManagers(), at, "queueManager")) {
            return;
        }
        Map<String, String> connection = new HashMap<>(description.adapter());
        connection.keySet().removeIf(name -> Format.FACTORY_PROPERTIES.find(name).isEmpty()
                && !name.equals("queueManager"));
        Map<String, String> own = description.connection(factory);
        if (!Collections.disjoint(own.keySet(), List.of("password", "passwordFile", "tokenFile"))) {
            connection.keySet().removeAll(List.of("password", "passwordFile", "tokenFile")); // as the adapter does
        }
        connection.putAll(own);
        report(AdapterVerdict.ofConnection(connection), List.of(at, List.of("queueManagers", factory.queueManager())));
    }

    private void destination(Destination destination) {
        List<String> at = List.of("destinations", destination.jndiName());
        claim("JNDI name", destination.jndiName(), at);
        if (destination.baseName().isEmpty()) {
            complain(destination.jndiName() + " needs baseQueueName or baseTopicName", at);
            return;
        }
        PropertyTable table = destination.isTopic() ? DestinationProperties.TOPIC : DestinationProperties.QUEUE;
        destination.properties().keySet().stream().filter(name -> table.find(name).isEmpty()).forEach(name ->
                complain(destination.jndiName() + " is a " + destination.type().toLowerCase(Locale.ROOT)
                        + ", which cannot have " + name, at, name));
        report(AdapterVerdict.ofDestination(destination.properties()), List.of(at));
    }

    private void dataSource(DataSource source) {
        List<String> at = List.of("dataSources", source.jndiName());
        claim("JNDI name", source.jndiName(), at);
        claim("pool name", source.name(), at);
    }

    private void application(Application application) {
        application.modules().forEach((path, module) -> module.beans().values().forEach(bean ->
                bean(bean, List.of("applications", application.name(), "modules", path, "beans", bean.name()))));
    }

    private void bean(Bean bean, List<String> at) {
        if (bean.port().isEmpty() && !bean.activation().isEmpty()) {
            complain(bean.name() + " has activation properties, so it needs the key port", at, "activation");
        } else if (!bean.port().isEmpty() && refers(bean.port(), "ports", description.ports(), at, "port")) {
            Port port = description.ports().get(bean.port());
            portsWithBeans.add(port.name());
            judge(port, description.activation(port, bean), List.of(with(at, "activation")));
        }
    }

    private void port(Port port) {
        List<String> at = List.of("ports", port.name());
        claim("JNDI name", port.jndiName(), at);
        if (!port.destinationLookup().isEmpty() && port.properties().containsKey("queueName")) {
            complain(port.name() + " has both queueName and destinationLookup. Remove one of them", at, "queueName");
        }
        if (!isSetFor(port, "delegateClass")) { // another provider's objects are not in the file
            refers(port.connectionFactoryLookup(), "factories", description.factories(), at, "connectionFactoryLookup");
            refers(port.destinationLookup(), "destinations", description.destinations(), at, "destinationLookup");
            if (port.connectionFactoryLookup().isEmpty()
                    && Description.ADDRESS.stream().noneMatch(name -> isSetFor(port, name))) {
                complain(port.name() + " has no queue manager. Give it connectionFactoryLookup", at);
            }
        }
        if (!portsWithBeans.contains(port.name())) {
            judge(port, description.activation(port), List.of());
        }
    }

    private boolean isSetFor(Port port, String property) {
        return description.adapter().containsKey(property) || port.activation().containsKey(property);
    }

    /** Gives the adapter a port's values in the order in which they override each other. */
    private void judge(Port port, Map<String, String> activation, List<List<String>> ofBean) {
        Map<String, String> all = new HashMap<>(description.adapter());
        all.putAll(activation);
        Factory factory = description.factories().get(port.connectionFactoryLookup());
        if (factory != null) {
            all.putAll(description.connection(factory));
        }
        all.putAll(port.properties());
        boolean topic = activation.getOrDefault("destinationType", "").endsWith("Topic");
        Destination destination = description.destinations().get(port.destinationLookup());
        List<Refusal> refusals = AdapterVerdict.ofPort(all, destination == null ? topic : destination.isTopic());
        if (factory == null && !isSetFor(port, "delegateClass")) {
            refusals.addAll(AdapterVerdict.ofConnection(all));
        }
        List<List<String>> places = new ArrayList<>(List.of(List.of("ports", port.name())));
        places.addAll(ofBean);
        places.add(List.of("ports", port.name(), "activation"));
        report(refusals, places);
    }

    /** @param places where the refused property may stand; the first is the subject */
    private void report(List<Refusal> refusals, List<List<String>> places) {
        for (Refusal refusal : refusals) {
            List<String> at = places.stream().filter(place -> file.has(with(place, refusal.property()))).findFirst()
                    .orElse(places.get(0));
            List<String> subject = at.get(0).equals("queueManagers") ? at : places.get(0);
            complain(subject.get(subject.size() - 1) + " has " + refusal, at, refusal.property());
        }
    }

    /** Returns false, with a problem, if the name is set and not among the known ones. */
    private boolean refers(String name, String section, Map<String, ?> known, List<String> at, String key) {
        if (name.isEmpty() || known.containsKey(name)) {
            return true;
        }
        complain(section + " has no " + name + Spelling.hint(name, known.keySet()), at, key);
        return false;
    }

    private void claim(String kind, String name, List<String> at) {
        String owner = owners.putIfAbsent(List.of(kind, name), at.get(1) + " in " + at.get(0));
        if (owner != null) {
            complain(at.get(1) + " has the " + kind + " " + name + ", as " + owner + " does. Give it another", at);
        }
    }

    private void complain(String text, List<String> at, String... key) {
        problems.add(file.problem(text, Stream.concat(at.stream(), Stream.of(key)).toArray(String[]::new)));
    }

    private static List<String> with(List<String> keys, String key) {
        return Stream.concat(keys.stream(), Stream.of(key)).toList();
    }
}
