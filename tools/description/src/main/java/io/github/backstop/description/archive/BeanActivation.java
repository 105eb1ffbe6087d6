// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.IbmAdapter;
import io.github.backstop.description.application.PropertyNames;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What one descriptor, or the standard descriptor with the annotation, says about a message-driven bean's input. */
final class BeanActivation {
    static final String ADAPTER = IbmAdapter.PROPERTY;
    static final String TYPE = "destinationType";

    /** The elements that came before activation properties, in EJB 2.0 and in the servers' descriptors. */
    private static final Map<String, String> OLDER_ELEMENTS = new TreeMap<>(Map.of(
            "subscription-durability", "subscriptionDurability", "destination-type", TYPE,
            "message-selector", "messageSelector", "jms-durable-subscription-name", "subscriptionName",
            "mdb-subscription-id", "subscriptionName", "mdb-client-id", "clientId"));
    private static final String IBM_SESSIONS = "10";
    private static final String COUNT = "[1-9]\\d{0,8}";

    final Map<String, String> properties = new LinkedHashMap<>();
    /** Where each property stands. */
    final Map<String, Path> files = new HashMap<>();
    Source source;
    String mappedName = "";
    String link = "";
    String destinationType = "";
    String listener = "";
    String adapter = "";
    String transactionType = "Container";
    private String poolSize = "";

    BeanActivation(Source source) {
        this.source = source;
    }

    void put(String name, String value) {
        properties.put(PropertyNames.canonical(name), value);
        files.put(PropertyNames.canonical(name), source.file());
    }

    /** Reads a bean's element of any descriptor, since their names do not collide. It overrides what was read. */
    void read(XmlElement bean) {
        source = bean.source();
        OLDER_ELEMENTS.forEach((element, name) -> bean.descendants(element).forEach(old -> put(name, old.text())));
        bean.children("mdb-connection-factory").forEach(one -> put("connectionFactoryLookup", one.textOf("jndi-name")));
        bean.descendants("activation-config-property").forEach(property -> put(
                property.textOf("activation-config-property-name"),
                property.textOf("activation-config-property-value")));
        mappedName = first(bean.textOf("destination-jndi-name"), bean.textOf("jndi-name"), bean.textOf("mapped-name"),
                mappedName);
        link = first(bean.textOf("message-destination-link"), link);
        destinationType = first(bean.textOf("message-destination-type"), destinationType);
        listener = first(bean.textOf("messaging-type"), listener);
        transactionType = first(bean.textOf("transaction-type"), transactionType);
        adapter = first(bean.textOf("resource-adapter-name"), adapter);
        bean.descendants("resource-adapter-mid").forEach(one -> adapter = one.text());
        bean.descendants("max-pool-size").forEach(one -> poolSize = one.text());
    }

    /** Returns the adapter that a binding or an activation property names, or an empty text. */
    String namedAdapter() {
        return first(adapter, properties.getOrDefault(ADAPTER, ""));
    }

    boolean isEmpty() {
        return properties.isEmpty() && first(mappedName, destinationType, adapter, poolSize).isEmpty();
    }

    /** Returns the properties in force on a server that reads this on top of the others. */
    Map<String, String> over(Map<String, String> others) {
        Map<String, String> all = new LinkedHashMap<>(others);
        all.putAll(properties);
        if (destinationType.matches("(javax|jakarta)\\.jms\\.(Queue|Topic)")) {
            all.putIfAbsent(TYPE, destinationType);
        }
        // a pool of one bean is the usual way to keep the order on GlassFish
        String sessions = all.getOrDefault("maxPoolDepth", IBM_SESSIONS);
        if (poolSize.matches(COUNT) && sessions.matches(COUNT)
                && Integer.parseInt(poolSize) < Integer.parseInt(sessions)) {
            all.put("maxPoolDepth", poolSize);
        }
        return all;
    }

    boolean hasUnreadablePoolSize() {
        return !poolSize.matches("\\d*");
    }

    /** Returns the first text that is not empty. */
    static String first(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).findFirst().orElse("");
    }
}
