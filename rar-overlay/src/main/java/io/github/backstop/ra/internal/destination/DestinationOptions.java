// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.destination;

import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.connector.MqDestinations;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.io.Serializable;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * The {@code options} of a {@link ClientDestination}. They are one text because servers choose a setter by the type of
 * the getter, and IBM's int getters would rule out values such as {@code targetClient=MQ}.
 *
 * @param refusal why they are invalid; null if they are not
 */
public record DestinationOptions(String text, String refusal) implements Serializable {
    public static final DestinationOptions NONE = new DestinationOptions(null, null);

    /** Sets the options on the destination. */
    public static DestinationOptions apply(String text, Function<String, Map<String, String>> parser,
            Destination destination) {
        try {
            Map<String, String> options = parser.apply(Objects.requireNonNullElse(text, ""));
            ContextLoader.callAsAdapter(() -> MqDestinations.with(destination, options));
            return new DestinationOptions(text, null);
        } catch (IllegalArgumentException | JMSException e) {
            return new DestinationOptions(text, OptionsProperty.OPTIONS.name() + ": " + e.getMessage());
        }
    }

    /** Throws if they were refused, or if the destination has no name. */
    public void check(PropertyDefinition<String> nameProperty, String name) throws InvalidDestinationException {
        if (refusal != null) {
            throw new InvalidDestinationException(refusal);
        }
        if (name == null || name.isEmpty()) {
            throw new InvalidDestinationException(nameProperty.name() + " is required, and must be a valid name");
        }
    }
}
