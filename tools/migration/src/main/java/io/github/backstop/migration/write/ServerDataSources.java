// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.migration.application.TargetServer;
import io.github.backstop.migration.application.XaWrapper;
import io.github.backstop.migration.plan.DataSourcePlan;
import io.github.backstop.migration.plan.DataSourcePlan.DriverJar;
import io.github.backstop.migration.plan.ServerPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The plan's data sources as one kind of server gets them: in its spelling, and wrapped where that is needed. */
final class ServerDataSources {
    private ServerDataSources() { }

    /** Their properties are ready to be written, and include the secrets' variables. */
    static List<DataSourcePlan> of(ServerPlan plan, TargetServer server) {
        Dialect dialect = new Dialect(server, plan);
        return plan.dataSources().stream().map(source -> {
            Optional<XaWrapper> wrapper = XaWrapper.of(source.className(), server).filter(any -> source.xa());
            Map<String, String> properties = dialect.properties(source);
            return new DataSourcePlan(source.jndiName(), source.name(),
                    wrapper.map(XaWrapper::className).orElse(source.className()), source.xa(), source.maximum(),
                    Stream.concat(source.jars().stream(),
                            wrapper.map(one -> new DriverJar(one.path(), one.original())).stream()).toList(),
                    wrapper.map(one -> one.properties(source.name(), source.className(), properties))
                            .orElse(properties), Map.of(), source.isolation());
        }).toList();
    }

    /** Payara's jars, which include those of the other servers. */
    static List<DriverJar> jars(ServerPlan plan) {
        return of(plan, TargetServer.PAYARA).stream().flatMap(source -> source.jars().stream()).distinct().toList();
    }
}
