// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import java.util.function.UnaryOperator;

/**
 * A durable subscription.
 *
 * @param label for the user; a variable in it is not replaced
 * @param key   equal for the same subscription. It is a checksum, because a variable's value must not be recorded.
 */
public record Subscription(String label, String key) {

    /** @param values replaces the variables in a text */
    public static Subscription of(String clientId, String name, UnaryOperator<String> values) {
        return new Subscription(name + (clientId.isEmpty() ? "" : " (clientId " + clientId + ")"),
                Checksums.ofText(values.apply(clientId) + "\n" + values.apply(name)));
    }
}
