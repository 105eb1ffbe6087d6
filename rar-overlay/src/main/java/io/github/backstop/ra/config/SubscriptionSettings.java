// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.port.settings.InvalidPropertyException;
import io.github.backstop.port.settings.PropertyDefinition;
import io.github.backstop.port.settings.PropertyValues;
import io.github.backstop.port.settings.SettingSource;
import java.util.Optional;

/**
 * How a port subscribes to a topic of IBM MQ. Jakarta Messaging 3.1, 8.3 (the four kinds of subscriptions).
 *
 * @param topic  topic string, may have wildcards
 * @param shared whether consumers of the same name share the publications
 * @param name   blank if it is neither durable nor shared
 */
public record SubscriptionSettings(String topic, boolean durable, boolean shared, String name) {
    static final String QUEUE = "jakarta.jms.Queue";
    static final String TOPIC = "jakarta.jms.Topic";
    static final String DURABLE = "Durable";
    static final String NON_DURABLE = "NonDurable";
    private static final int LONGEST_TOPIC = 10_240;

    /**
     * Empty for a queue.
     *
     * @throws InvalidPropertyException for a combination that would not be what somebody asked for
     */
    static Optional<SubscriptionSettings> of(PropertyValues values) {
        String destination = values.get(AdapterProperties.DESTINATION);
        String alias = values.get(AdapterProperties.TOPIC_NAME);
        boolean durable = values.get(AdapterProperties.SUBSCRIPTION_DURABILITY).equalsIgnoreCase(DURABLE);
        SubscriptionSettings asked = new SubscriptionSettings(destination.isBlank() ? alias : destination, durable,
                values.get(AdapterProperties.SHARED_SUBSCRIPTION), values.get(AdapterProperties.SUBSCRIPTION_NAME));
        if (values.get(AdapterProperties.DESTINATION_TYPE).equals(QUEUE)) {
            asked.checkQueue(alias);
            return Optional.empty();
        }
        asked.checkTopic(values, AdapterProperties.QUEUE_NAME);
        if (!alias.isBlank() && !alias.equals(asked.topic)) {
            throw refused(AdapterProperties.TOPIC_NAME, alias, "blank or the same as "
                    + AdapterProperties.DESTINATION.name() + "=" + destination);
        }
        asked.checkName();
        // clientId is optional for a bean (table 13-1), and only a shared durable subscription can do without one
        boolean shared = asked.shared || durable && values.get(AdapterProperties.CLIENT_ID).isBlank();
        if (shared && !asked.shared && values.source(AdapterProperties.SHARED_SUBSCRIPTION) != SettingSource.DEFAULT) {
            throw refused(AdapterProperties.CLIENT_ID, "", "a client id with subscriptionDurability=Durable and "
                    + "sharedSubscription=false");
        }
        return Optional.of(new SubscriptionSettings(asked.topic, durable, shared, durable || shared ? asked.name : ""));
    }

    /** What a queue cannot have must not be asked for in silence. */
    private void checkQueue(String topicName) {
        String topicOnly = ", as " + AdapterProperties.DESTINATION_TYPE.name() + " is not " + TOPIC;
        if (!topicName.isBlank()) {
            throw refused(AdapterProperties.TOPIC_NAME, topicName, "blank" + topicOnly);
        } else if (shared) {
            throw refused(AdapterProperties.SHARED_SUBSCRIPTION, "true", "false" + topicOnly);
        }
    }

    private void checkTopic(PropertyValues values, PropertyDefinition<String> ofQueues) {
        String queue = values.get(ofQueues);
        if (!queue.isBlank()) {
            throw refused(ofQueues, queue, "blank with "
                    + AdapterProperties.DESTINATION_TYPE.name() + "=" + TOPIC + ": "
                    + AdapterProperties.DESTINATION.name() + " or " + AdapterProperties.TOPIC_NAME.name()
                    + " names the topic");
        } else if (topic.isBlank() || topic.length() > LONGEST_TOPIC) {
            throw refused(AdapterProperties.DESTINATION, topic, "a topic string of 1 to " + LONGEST_TOPIC
                    + " characters");
        }
    }

    private void checkName() {
        if (name.isBlank() && (durable || shared)) {
            throw refused(AdapterProperties.SUBSCRIPTION_NAME, "", "the name of the subscription with "
                    + (durable ? AdapterProperties.SUBSCRIPTION_DURABILITY.name() + "=" + DURABLE
                            : AdapterProperties.SHARED_SUBSCRIPTION.name() + "=true"));
        }
    }

    private static InvalidPropertyException refused(PropertyDefinition<?> property, String value, String allowed) {
        return new InvalidPropertyException(property.name(), value, allowed);
    }
}
