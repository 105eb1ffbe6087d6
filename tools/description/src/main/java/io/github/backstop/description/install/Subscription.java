// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.common.Sha256;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A durable subscription.
 *
 * @param label for the user; a variable in it is not replaced
 * @param key   equal for the same subscription. It is a checksum, because a variable's value must not be recorded.
 */
public record Subscription(String label, String key) {

    /**
     * Returns the one that a bean with these properties reads, if any.
     *
     * @param values replaces the variables in a text
     */
    public static Optional<Subscription> of(Map<String, String> properties, UnaryOperator<String> values) {
        Map<String, String> any = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        any.putAll(properties);
        if (!values.apply(any.getOrDefault("subscriptionDurability", "")).strip().equalsIgnoreCase("Durable")) {
            return Optional.empty();
        }
        return Optional.of(of(any.getOrDefault("clientId", ""), any.getOrDefault("subscriptionName", ""), values));
    }

    static Subscription of(String clientId, String name, UnaryOperator<String> values) {
        return new Subscription(name + (clientId.isEmpty() ? "" : " (clientId " + clientId + ")"),
                Sha256.hex(values.apply(clientId) + "\n" + values.apply(name)));
    }
}
