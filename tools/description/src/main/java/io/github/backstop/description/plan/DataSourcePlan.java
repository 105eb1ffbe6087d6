// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import io.github.backstop.description.application.DatabaseVendor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A data source with its pool.
 *
 * @param name       of the pool
 * @param className  the driver's XADataSource or ConnectionPoolDataSource
 * @param jars       the driver's class path
 * @param properties of that class; the credentials are {@code user} and {@code password}
 * @param secrets    further properties, whose values the user supplies
 * @param isolation  such as {@code TRANSACTION_SERIALIZABLE}; empty for the server's default
 */
public record DataSourcePlan(String jndiName, String name, String className, boolean xa, int maximum,
                             List<DriverJar> jars, Map<String, String> properties, Map<String, Placeholder> secrets,
                             String isolation) {

    /**
     * A jar of a JDBC driver.
     *
     * @param path     within the server's output directory
     * @param original empty if this machine does not have the file
     */
    public record DriverJar(String path, Optional<Path> original) { }

    /** Returns a table with which a server can validate a connection; empty for an unknown database. */
    public Optional<String> validationTable() {
        return DatabaseVendor.of(properties.getOrDefault("xaDataSourceClass", className))
                .map(DatabaseVendor::validationTable);
    }

    /** Returns the interface that the server uses. */
    public String type() {
        return xa ? "javax.sql.XADataSource" : "javax.sql.ConnectionPoolDataSource";
    }
}
