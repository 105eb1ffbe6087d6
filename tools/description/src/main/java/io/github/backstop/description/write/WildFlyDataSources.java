// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.plan.DataSourcePlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Data sources for WildFly's command line. Each gets a module, because a deployed driver must be a single jar. */
final class WildFlyDataSources {
    private static final String SUBSYSTEM = "/subsystem=datasources/";
    /** WildFly needs a javax.sql.DataSource. Most pooling classes are one as well, but these are not. */
    private static final Map<String, String> UNPOOLED = Map.of(
            "com.ibm.db2.jcc.DB2ConnectionPoolDataSource", "com.ibm.db2.jcc.DB2SimpleDataSource",
            "org.postgresql.ds.PGConnectionPoolDataSource", "org.postgresql.ds.PGSimpleDataSource");

    private WildFlyDataSources() { }

    static String script(DataSourcePlan dataSource, Dialect dialect) {
        String name = dataSource.name();
        String module = "migrated." + name;
        String address = SUBSYSTEM + (dataSource.xa() ? "xa-data-source=" : "data-source=") + name;
        Map<String, String> properties = new LinkedHashMap<>(dataSource.properties());
        List<String> lines = new ArrayList<>();
        lines.add("module add --name=" + module + " --dependencies=java.se --resource-delimiter=, --resources="
                + dataSource.jars().stream().map(DataSourcePlan.DriverJar::path).collect(Collectors.joining(",")));
        lines.add(SUBSYSTEM + "jdbc-driver=" + name + ":add(driver-module-name=" + module + ")");
        lines.add("batch");
        lines.add(address + ":add(jndi-name=" + Quoting.cli(Dialect.text(dialect.jndi(dataSource.jndiName())))
                + ", driver-name=" + name + ", max-pool-size=" + dataSource.maximum()
                + (dataSource.xa() ? ", xa-datasource-class=" + dataSource.className()
                        : ", datasource-class=" + UNPOOLED.getOrDefault(dataSource.className(), dataSource.className()))
                + attribute("transaction-isolation", dataSource.isolation().isEmpty() ? null : dataSource.isolation())
                + dataSource.validationTable().map(table -> ", validate-on-match=true"
                        + attribute("check-valid-connection-sql", "select 1 from " + table + " where 1 = 0")).orElse("")
                + attribute("user-name", properties.remove("user"))
                + attribute("password", properties.remove("password")) + ")");
        properties.forEach((property, value) -> lines.add(address
                + (dataSource.xa() ? "/xa-datasource-properties=" : "/connection-properties=") + property
                + ":add(value=" + Quoting.cli(value) + ")"));
        lines.add("run-batch\n");
        return String.join("\n", lines);
    }

    private static String attribute(String name, String value) {
        return value == null ? "" : ", " + name + "=" + Quoting.cli(value);
    }
}
