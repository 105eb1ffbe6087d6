// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import io.github.backstop.description.application.TransactionLevel;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A connection factory, with its pool.
 *
 * @param maximum    connections; blank: the server's default
 * @param properties how the queue manager is reached
 * @param type       simple name of its interface, such as {@code QueueConnectionFactory}
 * @param secrets    further properties, whose values the user supplies
 * @param name       of the pool
 * @param securityApplication whether WildFly is to keep apart the connections of the users that applications pass
 */
public record PoolPlan(String jndiName, TransactionLevel transactions, String maximum, Map<String, String> properties,
                       String type, Map<String, Placeholder> secrets, String name, boolean securityApplication) {

    /** The properties of an address. */
    public static final Set<String> ADDRESS = Set.of("ccdtURL", "connectionNameList", "hostName", "port", "channel",
            "queueManager");

    /** A factory with XA, or else with local transactions. */
    public PoolPlan(String jndiName, boolean xa, String maximum, Map<String, String> properties, String type,
                    Map<String, Placeholder> secrets, String name) {
        this(jndiName, xa ? TransactionLevel.XA : TransactionLevel.LOCAL, maximum, properties, type, secrets, name,
                false);
    }

    public boolean xa() {
        return transactions == TransactionLevel.XA;
    }

    public static String nameOf(String jndiName) {
        return UniqueNames.plain(jndiName) + "_pool";
    }

    /** Returns all its properties, with a variable for each that the user supplies. */
    public Map<String, String> withVariables() {
        Map<String, String> all = new HashMap<>(properties);
        secrets.forEach((property, secret) -> all.put(property, "${" + secret.variable() + "}"));
        return all;
    }
}
