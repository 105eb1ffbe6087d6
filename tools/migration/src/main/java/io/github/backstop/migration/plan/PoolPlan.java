// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import java.util.Map;

/**
 * A connection factory, with its pool.
 *
 * @param maximum    connections; blank: the server's default
 * @param properties how the queue manager is reached
 * @param type       simple name of its interface, such as {@code QueueConnectionFactory}
 * @param secrets    further properties, whose values the user supplies
 * @param name       of the pool
 */
public record PoolPlan(String jndiName, boolean xa, String maximum, Map<String, String> properties, String type,
                       Map<String, Placeholder> secrets, String name) {

    /** A plain {@code ConnectionFactory} without secrets. */
    public PoolPlan(String jndiName, boolean xa, String maximum, Map<String, String> properties) {
        this(jndiName, xa, maximum, properties, "ConnectionFactory", Map.of(), nameOf(jndiName));
    }

    static String nameOf(String jndiName) {
        return UniqueNames.plain(jndiName) + "_pool";
    }
}
