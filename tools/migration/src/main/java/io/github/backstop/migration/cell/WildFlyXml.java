// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.PostgresAdvice;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlElement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads standalone.xml, domain.xml or a fragment of one into the management model. */
final class WildFlyXml {
    /** The model's names for elements that the XML spells otherwise. */
    private static final Map<String, String> ATTRIBUTES = Map.of("recovery-user-name", "recovery-username",
            "application", "security-application", "id", "module");
    /** What the model puts before the names within these elements, which would otherwise hide the factory's own. */
    private static final Map<String, String> PREFIXES = Map.of("recover-credential", "recovery-",
            "recover-plugin", "recovery-plugin-", "incrementer", "capacity-incrementer-",
            "decrementer", "capacity-decrementer-");
    /** These mean true when they are empty. */
    private static final Set<String> MARKERS = Set.of("application", "interleaving", "no-tx-separate-pools",
            "elytron-enabled");

    private final WildFlyModel model = new WildFlyModel(false);

    private WildFlyXml() { }

    static WildFlyModel read(XmlElement root) throws UnreadableInputException {
        List<XmlElement> profiles = root.descendants("profile")
                .filter(profile -> profile.descendants("resource-adapter").findAny().isPresent()).toList();
        if (profiles.size() > 1) {
            throw new UnreadableInputException(profiles.get(1).source(), "several profiles have resource adapters. "
                    + "Pass a copy with one of them");
        }
        WildFlyXml reader = new WildFlyXml();
        root.children("system-properties").flatMap(all -> all.children("property")).forEach(property -> reader.model
                .put(List.of("system-property", property.get("name")), Map.of("value", property.get("value")),
                        property.source()));
        Stream.of("server-group", "server").flatMap(root::descendants).forEach(group -> group
                .children("system-properties").flatMap(all -> all.children("property")).forEach(property -> reader.model
                        .groupProperty(property.get("name"), group.get("name"), property.source())));
        reader.profile(profiles.isEmpty() ? root : profiles.get(0));
        return reader.model;
    }

    private void profile(XmlElement profile) {
        (profile.name().equals("resource-adapter") ? Stream.of(profile) : profile.descendants("resource-adapter"))
                .forEach(this::adapter);
        profile.descendants("mdb").forEach(mdb -> model.put(List.of("subsystem", "ejb3"), Map.of(
                "default-resource-adapter-name", mdb.get("resource-adapter-ref", "resource-adapter-name"),
                "default-mdb-instance-pool", mdb.get("bean-instance-pool-ref", "pool-name")), mdb.source()));
        profile.descendants("coordinator-environment").forEach(coordinator -> model.put(
                List.of("subsystem", "transactions"), coordinator.attributes(), coordinator.source()));
        profile.descendants("strict-max-pool").forEach(pool -> model.put(List.of("subsystem", "ejb3",
                "strict-max-bean-instance-pool", pool.get("name")), pool.attributes(), pool.source()));
        profile.children("subsystem").filter(one -> one.descendants("resource-adapter").findAny().isEmpty()).findFirst()
                .ifPresent(first -> model.others.put("other subsystems", first.source()));
        Stream.of("datasource", "xa-datasource", "mail-session").flatMap(profile::descendants)
                .forEach(resource -> model.otherJndiNames.add(resource.get("jndi-name")));
        profile.descendants("bindings").flatMap(bindings -> bindings.children().stream())
                .forEach(binding -> model.otherJndiNames.add(binding.get("name")));
        profile.descendants("xa-datasource-class").filter(type -> type.text().equals(PostgresAdvice.DRIVER_CLASS))
                .forEach(type -> model.problems.put(type.source(), PostgresAdvice.TEXT));
    }

    private void adapter(XmlElement adapter) {
        List<String> address = List.of("subsystem", "resource-adapters", "resource-adapter",
                adapter.get("id").isEmpty() ? adapter.textOf("archive") : adapter.get("id"));
        resource(address, adapter);
        for (String type : List.of("connection-definition", "admin-object")) {
            adapter.descendants(type).forEach(one -> resource(WildFlyModel.address(address, type + "s",
                    one.get("pool-name") + one.source()), one));
        }
    }

    private void resource(List<String> address, XmlElement element) {
        Map<String, String> attributes = model.put(address, element.attributes(), element.source()).attributes();
        attributes.keySet().removeAll(Set.of("id", "pool-name"));
        for (XmlElement child : element.children()) {
            if (child.name().equals("config-property")) {
                model.put(WildFlyModel.address(address, "config-properties", child.get("name")),
                        Map.of("value", child.text()), child.source());
            } else if (!child.name().matches("connection-definitions|admin-objects")) {
                flatten("", child, attributes);
            }
        }
    }

    private static void flatten(String outer, XmlElement element, Map<String, String> attributes) {
        if (element.name().equals("config-property")) {
            attributes.put(outer + element.get("name"), element.text());
            return;
        }
        String prefix = PREFIXES.getOrDefault(element.name(), outer);
        element.attributes().forEach((name, value) -> attributes.put(inModel(prefix + name), value));
        if (element.children().isEmpty() && !element.text().isEmpty()) {
            attributes.put(inModel(prefix + element.name()), element.text());
        } else if (MARKERS.contains(element.name())) {
            attributes.put(inModel(prefix + element.name()), "true");
        }
        element.children().forEach(child -> flatten(prefix, child, attributes));
    }

    private static String inModel(String name) {
        return ATTRIBUTES.getOrDefault(name, name);
    }
}
