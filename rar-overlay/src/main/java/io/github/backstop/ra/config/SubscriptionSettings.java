// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyValues;
import io.github.backstop.port.rules.PortKind;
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
    static Optional<SubscriptionSettings> of(PropertyValues values, PortKind kind) {
        String destination = values.get(AdapterProperties.DESTINATION);
        String alias = values.get(AdapterProperties.TOPIC_NAME);
        boolean durable = kind.source() == PortKind.Source.DURABLE_SUBSCRIPTION;
        SubscriptionSettings asked = new SubscriptionSettings(destination.isBlank() ? alias : destination, durable,
                kind.shared(), durable || kind.shared() ? values.get(AdapterProperties.SUBSCRIPTION_NAME) : "");
        if (!kind.isTopic() && !alias.isBlank()) {
            throw refused(AdapterProperties.TOPIC_NAME, alias, "blank, as destinationType is not " + TOPIC);
        } else if (!kind.isTopic()) {
            return Optional.empty();
        }
        asked.checkTopic(values, AdapterProperties.QUEUE_NAME);
        if (!alias.isBlank() && !alias.equals(asked.topic)) {
            throw refused(AdapterProperties.TOPIC_NAME, alias, "blank or the same as "
                    + AdapterProperties.DESTINATION.name() + "=" + destination);
        }
        return Optional.of(asked);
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

    private static InvalidPropertyException refused(PropertyDefinition<?> property, String value, String allowed) {
        return new InvalidPropertyException(property.name(), value, allowed);
    }
}
