// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.List;
import java.util.Map;

/**
 * A data source with its pool.
 *
 * @param name       of the pool
 * @param className  the driver's XADataSource or ConnectionPoolDataSource
 * @param drivers    the paths of the driver's jars
 * @param poolSize   not set for the server's default
 * @param isolation  such as {@code TRANSACTION_SERIALIZABLE}; not set for the server's default
 * @param properties of the driver's class; the credentials are {@code user} and {@code password}
 */
public record DataSource(String jndiName, String name, String className, boolean xa, List<String> drivers,
                         String poolSize, String isolation, Map<String, String> properties) {
    public DataSource {
        name = name.isEmpty() ? DefaultNames.ofPool(jndiName) : name;
        drivers = List.copyOf(drivers);
        properties = Ordered.copy(properties);
    }

    DataSource withDrivers(List<String> others) {
        return new DataSource(jndiName, name, className, xa, others, poolSize, isolation, properties);
    }
}
