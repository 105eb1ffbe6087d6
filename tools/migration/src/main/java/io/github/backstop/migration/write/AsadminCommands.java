// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.migration.plan.DataSourcePlan;
import io.github.backstop.migration.plan.PoolPlan;
import io.github.backstop.migration.plan.ServerPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The plan for Payara, to be run once the adapter is deployed as {@code backstop}. */
public final class AsadminCommands {
    private static final String ADAPTER = "backstop";

    private AsadminCommands() { }

    /** Words of each command, without {@code asadmin} and without a shell's quotes. */
    public static List<List<String>> of(ServerPlan plan) {
        List<List<String>> commands = new ArrayList<>();
        plan.pools().forEach(pool -> {
            commands.add(pool(pool));
            commands.add(command(List.of("create-connector-resource", "--poolname", pool.name()), pool.jndiName()));
        });
        plan.destinations().forEach(destination -> commands.add(adminObject("jakarta.jms." + destination.type(),
                Dialect.text(destination.properties()), destination.jndiName())));
        plan.ports().forEach(port -> commands.add(adminObject("io.github.backstop.ra.ListenerPortSettings",
                Dialect.PAYARA.properties(port), port.jndiName())));
        plan.driverJars().forEach(jar -> commands.add(List.of("add-library", jar.path())));
        plan.dataSources().forEach(dataSource -> {
            commands.add(jdbcPool(dataSource));
            commands.add(command(List.of("create-jdbc-resource", "--connectionpoolid", dataSource.name()),
                    dataSource.jndiName()));
        });
        return commands;
    }

    private static List<String> jdbcPool(DataSourcePlan dataSource) {
        return withProperties(new ArrayList<>(List.of("create-jdbc-connection-pool", "--restype", dataSource.type(),
                "--datasourceclassname", dataSource.className(), "--steadypoolsize", "0", "--maxpoolsize",
                String.valueOf(dataSource.maximum()))), Dialect.PAYARA.properties(dataSource), dataSource.name());
    }

    private static List<String> adminObject(String type, Map<String, String> properties, String jndiName) {
        return command(List.of("create-admin-object", "--raname", ADAPTER, "--restype", type, "--property",
                Quoting.properties(properties)), jndiName);
    }

    private static List<String> command(List<String> options, String operand) {
        List<String> words = new ArrayList<>(options);
        if (operand.startsWith("-")) {
            words.add("--");
        }
        words.add(Dialect.text(operand));
        return words;
    }

    private static List<String> pool(PoolPlan pool) {
        List<String> words = new ArrayList<>(List.of("create-connector-connection-pool", "--raname", ADAPTER,
                "--connectiondefinition", "jakarta.jms." + pool.type(), "--transactionsupport",
                pool.xa() ? "XATransaction" : "LocalTransaction"));
        if (!pool.maximum().isEmpty()) {
            words.addAll(List.of("--maxpoolsize", pool.maximum()));
            if (Integer.parseInt(pool.maximum()) < 8) {
                words.addAll(List.of("--steadypoolsize", "0")); // the server's own default would be more
            }
        }
        return withProperties(words, Dialect.PAYARA.properties(pool), pool.name());
    }

    private static List<String> withProperties(List<String> words, Map<String, String> properties, String operand) {
        if (!properties.isEmpty()) {
            words.addAll(List.of("--property", Quoting.properties(properties)));
        }
        return command(words, operand);
    }

    /** For a POSIX shell; ends at the first command that fails. */
    static String script(ServerPlan plan) {
        return "#!/bin/sh\n# Listener ports of " + Quoting.line(plan.server().path())
                + ". Before: asadmin deploy --name backstop backstop.rar\nset -e\n"
                + of(plan).stream().map(words -> words.stream().map(Quoting::shell)
                .collect(Collectors.joining(" ", "asadmin ", "\n"))).collect(Collectors.joining());
    }
}
