// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.migration.cell.ServerConfig;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one server of the cell becomes, and what does not fit.
 *
 * @param remarks attributes that are left behind because they have no effect on messaging in WebSphere either
 */
public record ServerPlan(ServerConfig server, List<PortPlan> ports, List<PoolPlan> pools, List<Finding> findings,
                         List<DestinationPlan> destinations, List<ApplicationPlan> applications, List<String> remarks,
                         List<DataSourcePlan> dataSources) {

    /** A plan of ports and connection factories alone. */
    public ServerPlan(ServerConfig server, List<PortPlan> ports, List<PoolPlan> pools, List<Finding> findings) {
        this(server, ports, pools, findings, List.of(), List.of(), List.of(), List.of());
    }

    /** The values that the user has to supply. */
    public List<Placeholder> placeholders() {
        return Stream.concat(pools.stream().map(PoolPlan::secrets), dataSources.stream().map(DataSourcePlan::secrets))
                .flatMap(secrets -> secrets.values().stream()).distinct().toList();
    }

    /** The jars of all JDBC drivers. */
    public List<DataSourcePlan.DriverJar> driverJars() {
        return dataSources.stream().flatMap(dataSource -> dataSource.jars().stream()).distinct().toList();
    }
}
