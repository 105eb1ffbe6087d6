// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.description.rules.AdapterVerdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A queue or topic that an application defines. What the definition does not say is empty.
 *
 * @param name     its JNDI name, as the application spells it
 * @param type     its interface
 * @param physical its name at the provider
 */
public record DestinationDefinition(Path file, String name, String type, String adapter, String physical,
                                    Map<String, String> properties) {
    static final String ADAPTER = "backstop";

    private static final String KNOWN_PROPERTIES = "base(Queue|QueueManager|Topic)Name|targetClient|CCSID|encoding"
            + "|persistence|priority|expiry|failIfQuiesce|putAsyncAllowed|readAhead(Allowed|ClosePolicy)"
            + "|receive(CCSID|Conversion)|arbitraryProperties";

    /** Returns whether an adapter's name shows that it connects to IBM MQ. */
    public static boolean isMqAdapter(String adapter) {
        return adapter.matches("(?i).*(wmq|(ibm|websphere).?mq|mqseries).*|backstop(-javax)?(\\.rar)?");
    }

    public boolean isTopic() {
        return type.endsWith(".Topic");
    }

    /** Returns the properties of Backstop's object. WildFly passes the physical name to no adapter. */
    public Map<String, String> mqProperties() {
        Map<String, String> all = new TreeMap<>(properties);
        all.putIfAbsent(nameProperty(), physical);
        return all;
    }

    private String nameProperty() {
        return isTopic() ? "baseTopicName" : "baseQueueName";
    }

    String className() {
        return "io.github.backstop.ra.Backstop" + (isTopic() ? "Topic" : "Queue");
    }

    /** Only WildFly lets an application define a name of the server, so the scripts take such a definition over. */
    boolean movesToServer() {
        return !JndiNames.isScoped(name);
    }

    /** A descriptor overrides the parts of an annotation that it has. */
    DestinationDefinition over(DestinationDefinition annotation) {
        Map<String, String> all = new TreeMap<>(annotation.properties);
        all.putAll(properties);
        return new DestinationDefinition(file, name, type.isEmpty() ? annotation.type : type,
                adapter.isEmpty() ? annotation.adapter : adapter, physical.isEmpty() ? annotation.physical : physical,
                all);
    }

    /**
     * Returns why it cannot be carried over.
     *
     * @param alone whether the archive came without its server, so that all its messaging moves to IBM MQ
     */
    Optional<String> obstacle(boolean alone) {
        List<String> unknown = properties.keySet().stream().filter(one -> !one.matches(KNOWN_PROPERTIES)).toList();
        boolean builtIn = adapter.matches("|jmsra");
        if (!isMqAdapter(adapter) && !properties.containsKey(nameProperty()) && !(alone && builtIn)) {
            return Optional.of("it belongs to " + (builtIn ? "the server's own broker" : "the adapter " + adapter));
        } else if (!type.matches("(javax|jakarta)\\.jms\\.(Queue|Topic)")) {
            return Optional.of("its interface is neither Queue nor Topic");
        } else if (movesToServer() && !(alone && name.startsWith("java:"))) {
            return Optional.of("its name is not in java:global, java:app, java:module or java:comp");
        } else if ((name + mqProperties()).contains("${")) {
            return Optional.of("it has an expression");
        } else if (!mqProperties().get(nameProperty()).matches(isTopic() ? ".+" : "[\\w./%]{1,48}")) {
            return Optional.of("it has no destinationName that IBM MQ allows");
        } else if (!unknown.isEmpty()) {
            return Optional.of("it has the properties " + unknown);
        }
        return AdapterVerdict.ofDestination(mqProperties()).stream().findFirst().map(refusal -> "it has " + refusal);
    }

    String repair() {
        return (movesToServer() ? "moved the definition of " + name + " to the scripts, as "
                : "pointed the definition of " + name + " at ") + (isTopic() ? "the topic " : "the queue ")
                + mqProperties().get(nameProperty()) + " of IBM MQ";
    }
}
