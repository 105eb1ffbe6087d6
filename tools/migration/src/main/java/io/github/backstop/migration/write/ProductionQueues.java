// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.migration.internal.ProductionProfile;
import io.github.backstop.migration.plan.DestinationPlan;
import io.github.backstop.migration.plan.PoolPlan;
import io.github.backstop.migration.plan.PortPlan;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.port.internal.origin.TrashName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The MQSC that goes with {@code profile=production}: IBM's client must not move a message before the port does. */
final class ProductionQueues {
    static final String FILE = "production.mqsc";

    private static final String SUFFIX = ".BACKOUT";
    private static final int LONGEST_NAME = 48;

    private ProductionQueues() { }

    static String script(ServerPlan plan) {
        Map<String, DestinationPlan> destinations = plan.destinations().stream()
                .collect(Collectors.toMap(DestinationPlan::jndiName, destination -> destination));
        Map<String, PoolPlan> pools = new HashMap<>();
        plan.pools().forEach(pool -> pools.put(pool.jndiName(), pool));
        Map<String, Set<String>> byManager = new TreeMap<>();
        for (PortPlan port : plan.ports()) {
            byManager.computeIfAbsent(manager(port, pools.get(port.lookups().get("connectionFactoryLookup"))),
                    name -> new LinkedHashSet<>()).add(commands(port,
                    Optional.ofNullable(destinations.get(port.lookups().get("destinationLookup")))));
        }
        StringBuilder script = new StringBuilder("""
                * For profile=production, each input queue needs BOTHRESH(0) and a BOQNAME.
                * Run each part on its queue manager, after the old server has stopped.
                * Where a queue has a BOQNAME that you want to keep, first delete the two
                * lines that name the new one. Give the port's user authority on that queue.
                * The console keeps deleted messages on the TRASH queue. Give it the limits of
                * the backout queue, and complete its grant with the port's user. Delete its
                * DEFINE if it exists already.
                """);
        byManager.forEach((manager, commands) -> script.append("\n* Queue manager ").append(Quoting.line(manager))
                .append(".\n").append(String.join("", commands)));
        return script.toString();
    }

    /** Returns its name or variable, or else its address. The factory is null if the port has none. */
    private static String manager(PortPlan port, PoolPlan factory) {
        Map<String, String> values = new HashMap<>(port.activation());
        if (factory != null) {
            values.putAll(factory.properties());
            factory.secrets().forEach((name, value) -> values.put(name, "${" + value.variable() + "}"));
        }
        String address = Stream.of("connectionNameList", "hostName", "port").filter(values::containsKey)
                .map(name -> name + "=" + values.get(name)).collect(Collectors.joining(", "));
        return values.getOrDefault("queueManager", address.isEmpty() ? "of the ports" : "at " + address);
    }

    private static String commands(PortPlan port, Optional<DestinationPlan> destination) {
        if (port.activation().getOrDefault("destinationType", "").endsWith("Topic")) {
            return "* Port " + Quoting.line(port.name()) + " reads a topic: see docs/reference/topics.md.\n";
        }
        String queue = destination.map(one -> one.variables().containsKey("baseQueueName")
                        ? "${" + one.variables().get("baseQueueName").variable() + "}"
                        : one.properties().get("baseQueueName"))
                .orElse(port.activation().getOrDefault("queueName", "?"));
        String backout = queue.substring(0, Math.min(queue.length(), LONGEST_NAME - SUFFIX.length())) + SUFFIX;
        List<String> lines = new ArrayList<>();
        if (ProductionProfile.withoutRetryFor(port.activation()).isPresent()) {
            lines.add("* Port " + port.name() + " cannot use retryFor: keep a BOTHRESH of 2 or more.");
        } else {
            lines.addAll(List.of("DISPLAY QLOCAL('" + queue + "') BOTHRESH BOQNAME",
                    "DEFINE QLOCAL('" + backout + "') DEFPSIST(YES)",
                    "ALTER QLOCAL('" + queue + "') BOQNAME('" + backout + "')",
                    "ALTER QLOCAL('" + queue + "') BOTHRESH(0)"));
        }
        lines.add("DEFINE QLOCAL('" + TrashName.of(queue) + "') DEFPSIST(YES)");
        lines.add("* SET AUTHREC PROFILE('" + TrashName.of(queue) + "') OBJTYPE(QUEUE) PRINCIPAL('<user>') "
                + "AUTHADD(GET,BROWSE,INQ,PUT,PASSALL)");
        boolean known = queue.matches("[\\w./%]{1,48}");
        return (known ? "" : "* Put in the queue of port " + Quoting.line(port.name()) + ", and remove the stars.\n")
                + lines.stream().map(line -> (known ? "" : "* ") + Quoting.line(line) + "\n")
                        .collect(Collectors.joining());
    }
}
