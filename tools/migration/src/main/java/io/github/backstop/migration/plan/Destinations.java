// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.application.Origin;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.rules.AdapterVerdict;
import io.github.backstop.migration.cell.Resource;
import io.github.backstop.migration.plan.Finding.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The queues and topics of one new server. */
final class Destinations {
    private static final List<Rule> ENCODING = List.of(
            Rule.carry("integerEncoding").unless("Normal").map("Reversed", "R"),
            Rule.carry("decimalEncoding").unless("Normal").map("Reversed", "R"),
            Rule.carry("floatingPointEncoding").unless("IEEENormal").map("IEEEReversed", "R").map("S390", "3"));

    private final Findings findings;
    private final Credentials credentials;
    private final Origin origin;
    private final Map<String, DestinationPlan> plans = new LinkedHashMap<>();

    Destinations(Findings findings, Credentials credentials, Origin origin) {
        this.credentials = credentials;
        this.origin = origin;
        this.findings = findings;
    }

    List<DestinationPlan> all() {
        return List.copyOf(plans.values());
    }

    boolean has(String jndiName) {
        return plans.containsKey(jndiName);
    }

    /** @param ofAdapter whether its properties have the names and values of IBM's adapter, and not WebSphere's */
    void add(Resource destination, boolean ofAdapter) {
        Attributes from = Attributes.of("destination", destination, findings);
        Map<String, String> properties = Rule.apply(destination.isTopic() ? Rules.TOPIC : Rules.QUEUE, from);
        if (ofAdapter) {
            properties.putAll(Rule.apply(Rules.ADAPTER_DESTINATION, from));
        }
        properties.putAll(Rule.apply(Rules.DESTINATION, from));
        specified("priority", "specifiedPriority", from, properties);
        specified("expiry", "specifiedExpiry", from, properties);
        properties.replace("expiry", "0", "UNLIM");
        encoding(from, properties);
        Map<String, String> arbitrary = Rule.apply(Rules.ARBITRARY, from);
        if (!arbitrary.isEmpty()) {
            properties.put("arbitraryProperties", arbitrary.entrySet().stream()
                    .map(one -> one.getKey() + "=\"" + one.getValue() + '"').collect(Collectors.joining(",")));
        }
        // only WebSphere's console uses these
        from.drop("queueManagerHost", "queueManagerPort", "serverConnectionChannelName", "userName", "password");
        from.reportRemaining();
        from.reportRefusals(AdapterVerdict.ofDestination(properties));
        String type = destination.isTopic() ? "Topic" : "Queue";
        boolean named = properties.containsKey("base" + type + "Name");
        Map<String, Placeholder> variables = new LinkedHashMap<>();
        if (origin.type() != Origin.Type.CELL) {
            credentials.unresolved(destination.jndiName(), from, properties, variables);
        }
        if (properties.values().stream().anyMatch(origin::isUnresolved)) {
            from.report(Kind.VARIABLE, "is not created: " + properties + " has a variable that is undefined, circular "
                    + "or too long. Its lookups fail. Fix variables.xml and migrate again");
        } else if (!named) {
            from.report(Kind.NOT_FOUND, "is not created: " + properties + " lacks base" + type + "Name. Its lookups "
                    + "fail. Set that name, and migrate again");
        } else {
            plans.put(destination.jndiName(), new DestinationPlan(destination.jndiName(), type, properties, variables));
        }
    }

    private static void specified(String name, String number, Attributes from, Map<String, String> properties) {
        from.takeIf(number, "0");
        if (from.takeIf(name, "SPECIFIED")) {
            properties.put(name, from.peek(number).isEmpty() ? "0" : from.take(number));
        }
        from.withoutEffect(name + " is not SPECIFIED", number);
    }

    /** IBM's adapter takes a letter for each of integers, decimals and floating-point numbers. */
    private static void encoding(Attributes from, Map<String, String> properties) {
        if (from.takeIf("useNativeEncoding", "true")) {
            from.withoutEffect("native encoding", ENCODING.stream().map(Rule::property).toArray(String[]::new));
        }
        from.takeIf("useNativeEncoding", "false");
        Map<String, String> letters = Rule.apply(ENCODING, from);
        if (!letters.isEmpty()) {
            properties.put("encoding", ENCODING.stream().map(rule -> letters.getOrDefault(rule.property(), "N"))
                    .collect(Collectors.joining()));
        }
    }

    /** Makes a port read from the destination. */
    void bind(Resource destination, Map<String, String> activation, Map<String, String> lookups) {
        boolean topic = destination.isTopic();
        String property = topic ? "topicName" : "queueName";
        String name = destination.get(topic ? "baseTopicName" : "baseQueueName");
        if (name.isEmpty() && destination.isEmbedded()) {
            name = destination.get(topic ? "topic" : "name"); // the embedded server's queues have no other name
        }
        if (topic) {
            activation.put("destinationType", "jakarta.jms.Topic");
        }
        if (has(destination.jndiName())) {
            lookups.put(PortPlan.DESTINATION, destination.jndiName());
        }
        if (!name.isEmpty() && !name.contains("${")) {
            activation.put(property, name);
        } else if (!destination.isMq() || destination.isFactory() || destination.isActivationSpec()) {
            findings.add(name.isEmpty() ? Kind.NOT_FOUND : Kind.VARIABLE, destination.source(), "destination "
                    + destination.jndiName() + " names no queue or topic. Its port cannot start. Set " + property
                    + " of that port");
        }
    }
}
