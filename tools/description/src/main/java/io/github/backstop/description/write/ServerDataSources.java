// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.XaWrapper;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DataSourcePlan.DriverJar;
import io.github.backstop.description.plan.Installation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The plan's data sources as one kind of server gets them: in its spelling, and wrapped where that is needed. */
public final class ServerDataSources {
    private ServerDataSources() { }

    /** Their properties are ready to be written, and include the secrets' variables. */
    public static List<DataSourcePlan> of(Installation plan, TargetServer server) {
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
    public static List<DriverJar> jars(Installation plan) {
        return of(plan, TargetServer.PAYARA).stream().flatMap(source -> source.jars().stream()).distinct().toList();
    }
}
