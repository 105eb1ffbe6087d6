// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.resolve;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.file.DescriptionFile;
import io.github.backstop.description.model.Bean;
import io.github.backstop.description.model.Description;
import io.github.backstop.description.model.Port;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.PortPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The ports of a description, each with its beans. */
final class DescribedPorts {
    /** The activation properties that an old server's descriptor can have, and that a port's object cannot. */
    private static final String OF_A_BEAN = "messageSelector|acknowledgeMode|subscription(Durability|Name)"
            + "|sharedSubscription|startTimeout|nonASF(Timeout|RollbackEnabled)|receive(CCSID|Conversion)|clientId";

    private final Description description;
    private final Map<String, Port> byJndiName = new HashMap<>();
    /** By port, each bean with its activation properties. */
    private final Map<String, Map<BeanBinding, Map<String, String>>> beans = new HashMap<>();
    private final List<BeanBinding> unbound = new ArrayList<>();

    DescribedPorts(Description description, List<ApplicationPlan> applications) {
        this.description = description;
        description.ports().values().forEach(port -> byJndiName.put(port.jndiName(), port));
        applications.stream().flatMap(application -> application.modules().stream())
                .flatMap(module -> module.module().beans().stream()).filter(bean -> !bean.bean().isEmpty())
                .forEach(this::bind);
        description.ports().values().forEach(port -> port.activationSpecs().forEach(id -> add(port,
                new BeanBinding("", "", id, "", id, false, "", List.of(), new Source(Path.of(DescriptionFile.NAME), 1),
                        "", "", Map.of()), description.activation(port))));
    }

    /** Returns what the description says of a bean. */
    static Optional<Bean> entry(Description description, BeanBinding bean) {
        return Optional.ofNullable(description.applications().get(bean.application()))
                .map(application -> application.modules().get(bean.module()))
                .map(module -> module.beans().get(bean.bean()));
    }

    private void bind(BeanBinding bean) {
        Optional<Bean> entry = entry(description, bean).filter(one -> !one.port().isEmpty());
        Optional<Port> port = entry.isPresent() ? entry.map(one -> description.ports().get(one.port())) : ownPort(bean);
        if (port.isEmpty()) {
            unbound.add(bean);
            return;
        }
        Map<String, String> activation = entry.map(one -> description.activation(port.get(), one))
                .orElseGet(() -> description.activation(port.get()));
        ownSettings(bean).forEach(activation::putIfAbsent);
        add(port.get(), bean, activation);
    }

    private Optional<Port> ownPort(BeanBinding bean) {
        String jndiName = bean.properties().get("listenerPortJndi");
        return Optional.ofNullable(jndiName == null
                ? description.ports().get(bean.properties().getOrDefault("listenerPort", bean.port()))
                : byJndiName.get(JndiNames.plain(jndiName)));
    }

    /** Returns what the new descriptors would hide, and a durable subscription, which the MQSC must know. */
    private static Map<String, String> ownSettings(BeanBinding bean) {
        Map<String, String> own = new TreeMap<>(bean.properties());
        own.entrySet().removeIf(one -> !one.getKey().matches(OF_A_BEAN) || one.getValue().contains("${"));
        own.keySet().removeIf(name -> own.get(name).equals(bean.declared().get(name))
                && !(bean.durable() && name.matches("subscription.*|clientId")));
        return own;
    }

    private void add(Port port, BeanBinding bean, Map<String, String> activation) {
        beans.computeIfAbsent(port.name(), name -> new LinkedHashMap<>()).put(bean, activation);
    }

    /** Returns the JMS listeners that have no port. */
    List<BeanBinding> unbound() {
        return unbound;
    }

    /** @param named whether each port's object gets the port's name, which the descriptors have too */
    List<PortPlan> plans(boolean named) {
        return description.ports().values().stream().map(port -> plan(port, named)).toList();
    }

    private PortPlan plan(Port port, boolean named) {
        Map<String, String> settings = new LinkedHashMap<>(named ? Map.of("listenerPort", port.name()) : Map.of());
        Map<String, String> lookups = new TreeMap<>();
        port.properties().forEach((name, value) ->
                (name.equals(PortPlan.FACTORY) || name.equals(PortPlan.DESTINATION) ? lookups : settings)
                        .put(name, value));
        String text = Objects.requireNonNullElse(settings.remove("description"), "");
        Map<BeanBinding, Map<String, String>> own = beans.getOrDefault(port.name(), Map.of());
        // The beans of a port must agree on all but their selectors, so the first speaks for the port.
        Map<String, String> activation = own.values().stream().findFirst()
                .orElseGet(() -> description.activation(port));
        return new PortPlan(port.name(), settings, activation, List.copyOf(own.keySet()), port.jndiName(), text,
                lookups, own);
    }
}
