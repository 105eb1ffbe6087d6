// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static io.github.backstop.ra.config.AdapterProperties.DESTINATION;
import static io.github.backstop.ra.config.AdapterProperties.DESTINATION_TYPE;
import static io.github.backstop.ra.config.AdapterProperties.QUEUE_NAME;
import static io.github.backstop.ra.config.AdapterProperties.TOPIC_NAME;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyValues;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Reconciles the several properties by which an activation specification can name its destination. */
final class DestinationRules {
    private DestinationRules() { }

    /** Returns the given values with this edition's type name, and without the names that a lookup has replaced. */
    static Map<String, String> normalize(Map<String, String> given, Map<String, String> found) {
        Map<String, String> values = new HashMap<>(given);
        values.computeIfPresent(DESTINATION_TYPE.name(),
                (name, type) -> DESTINATION_TYPE.parse(type).replaceFirst("^\\w+\\.jms\\.", "jakarta.jms."));
        String foundType = found.get(DESTINATION_TYPE.name());
        if (foundType != null) {
            String declared = values.put(DESTINATION_TYPE.name(), foundType);
            if (declared != null && !declared.equals(foundType)) {
                throw new InvalidPropertyException(DESTINATION_TYPE.name(), given.get(DESTINATION_TYPE.name()),
                        foundType + ", which is the type of the destination found in JNDI");
            }
            values.remove(QUEUE_NAME.name());
            values.remove(TOPIC_NAME.name());
        }
        return Map.copyOf(values);
    }

    /** Whether the destination and its type are unknown until an administered object is resolved. */
    static boolean needsLookup(PropertyValues values) {
        String destination = values.get(DESTINATION);
        boolean unnamed = Stream.of(DESTINATION, QUEUE_NAME, TOPIC_NAME).map(values::get).allMatch(String::isBlank);
        return !values.get(AdapterProperties.DESTINATION_LOOKUP).isBlank()
                || (!destination.isBlank() && (values.get(AdapterProperties.USE_JNDI) || LibertyServer.isHost()))
                || (unnamed && !values.get(AdapterProperties.LISTENER_PORT_JNDI).isBlank())
                || (destination.matches("java:.*|[^:]*/[^:]*") && values.get(DESTINATION_TYPE).endsWith("Queue"));
    }

    static void checkQueue(PropertyValues values, boolean wrapped) {
        String destination = DestinationUri.queueName(values.get(DESTINATION));
        String alias = DestinationUri.queueName(values.get(QUEUE_NAME));
        if (destination.isBlank() && alias.isBlank() && !wrapped) {
            throw InvalidPropertyException.because(DESTINATION.name(), "", "no queue is named: set listenerPortJndi on "
                    + "the bean and queueName on that object, or give the bean queueName or destinationLookup");
        }
        if (!destination.isBlank() && !alias.isBlank() && !destination.equals(alias)) {
            throw new InvalidPropertyException(QUEUE_NAME.name(), alias, "blank or the same as "
                    + DESTINATION.name() + "=" + destination);
        }
        if (!wrapped) {
            checkName(QUEUE_NAME, alias);
            checkName(DESTINATION, destination);
        }
    }

    static void checkName(PropertyDefinition<String> property, String queue) {
        AllowedValues<String> allowed = AdapterProperties.queueName();
        if (!allowed.contains(queue)) {
            throw new InvalidPropertyException(property.name(), queue, allowed.text());
        }
    }
}
