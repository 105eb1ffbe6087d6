// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.Source;
import java.util.Map;

/**
 * A connection factory, destination, activation specification or data source of resources.xml.
 *
 * @param kind       its class: MQQueueConnectionFactory, MQQueue, WASQueue, GenericJMSDestination ...
 * @param values     attributes, and resource properties, by name; variables are resolved
 * @param maximum    of its connection pool; empty if it does not say
 */
public record Resource(String jndiName, String kind, Map<String, String> values, String maximum, Source source) {
    /** Prefix of the kind of a resource that has no JNDI name, or repeats one within its scope. */
    static final String UNBOUND = "unbound ";

    static final String DATA_SOURCE = "DataSource";

    static Resource of(String kind, Map<String, String> values, Source source) {
        return new Resource(values.getOrDefault("jndiName", ""), kind, values,
                values.getOrDefault("connectionPool.maxConnections", ""), source);
    }

    /** Whether a lookup can find it. */
    public boolean isBound() {
        return !kind.startsWith(UNBOUND);
    }

    public boolean isDataSource() {
        return kind.endsWith(DATA_SOURCE);
    }

    public boolean isActivationSpec() {
        return kind.endsWith("ActivationSpec");
    }

    /** Of the V5 embedded JMS server. */
    public boolean isEmbedded() {
        return kind.startsWith("WAS");
    }

    public boolean isMq() {
        return kind.startsWith("MQ");
    }

    public boolean isFactory() {
        return kind.endsWith("ConnectionFactory");
    }

    public boolean isTopic() {
        return kind.contains("Topic");
    }

    /** Empty if it has none. */
    public String get(String name) {
        return values.getOrDefault(name, "");
    }
}
