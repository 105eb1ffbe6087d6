// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.Map;

/**
 * A connection factory with its pool.
 *
 * @param name                of the pool
 * @param type                the simple name of its interface, such as {@code QueueConnectionFactory}
 * @param queueManager        a key of {@link Description#queueManagers()}; not set if any queue manager will do
 * @param poolSize            not set for the server's default
 * @param transactionSupport  {@code XATransaction}, {@code LocalTransaction} or {@code NoTransaction}
 * @param securityApplication whether WildFly is to keep apart the connections of the users that applications pass
 * @param properties          its own; {@link Description#connection} adds those of its queue manager
 */
public record Factory(String jndiName, String name, String type, String queueManager, String poolSize,
                      String transactionSupport, boolean securityApplication, Map<String, String> properties) {
    public static final String DEFAULT_TYPE = "ConnectionFactory";
    public static final String DEFAULT_TRANSACTION_SUPPORT = "XATransaction";

    public Factory {
        name = name.isEmpty() ? DefaultNames.ofPool(jndiName) : name;
        type = type.isEmpty() ? DEFAULT_TYPE : type;
        transactionSupport = transactionSupport.isEmpty() ? DEFAULT_TRANSACTION_SUPPORT : transactionSupport;
        properties = Ordered.copy(properties);
    }

    public Factory with(Map<String, String> others) {
        return new Factory(jndiName, name, type, queueManager, poolSize, transactionSupport, securityApplication,
                others);
    }
}
