// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.ServerSetup;
import io.github.backstop.description.application.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All that one server is to have, with what the scan of its applications has found.
 *
 * @param name    of the old server or of the description, for comments
 * @param adapter the properties of the resource adapter itself
 * @param console whether the server gets the console
 */
public record Installation(String name, List<PortPlan> ports, List<PoolPlan> pools, List<DestinationPlan> destinations,
                           List<DataSourcePlan> dataSources, List<ApplicationPlan> applications, Origin origin,
                           Namespace namespace, ServerSetup setup, Map<String, String> adapter, boolean console) {
    private static final Placeholder OPERATOR = new Placeholder("OPERATOR_PASSWORD",
            "password of the console's user, operator");

    /** The values that the user has to supply. */
    public List<Placeholder> placeholders() {
        Map<String, Placeholder> all = new LinkedHashMap<>();
        Stream.of(pools.stream().map(PoolPlan::secrets), destinations.stream().map(DestinationPlan::variables),
                        dataSources.stream().map(DataSourcePlan::secrets)).flatMap(maps -> maps)
                .flatMap(secrets -> secrets.values().stream()).forEach(one -> all.putIfAbsent(one.variable(), one));
        origin.variables().forEach((name, variable) ->
                all.putIfAbsent(name, new Placeholder(name, variable.description(), variable.value())));
        origin.liberty().secrets().forEach((name, text) -> all.putIfAbsent(name, new Placeholder(name, text)));
        all.putIfAbsent(OPERATOR.variable(), OPERATOR);
        return List.copyOf(all.values());
    }

    /** Whether each application that was converted runs on each server. */
    public List<Verdict> verdicts() {
        return applications.stream().flatMap(application -> application.verdicts().stream()).toList();
    }
}
