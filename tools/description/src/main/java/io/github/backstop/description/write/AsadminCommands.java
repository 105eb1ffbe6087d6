// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan for Payara, to be run once the adapter is deployed as {@code backstop}. */
public final class AsadminCommands {
    private static final String ADAPTER = "backstop";

    private AsadminCommands() { }

    /** Words of each command, without {@code asadmin} and without a shell's quotes. */
    public static List<List<String>> of(Installation plan) {
        List<List<String>> commands = new ArrayList<>();
        Dialect dialect = new Dialect(TargetServer.PAYARA, plan);
        Stream.concat(plan.pools().stream(), ServerSettings.recoveryPools(plan)).forEach(pool -> {
            commands.add(pool(pool, dialect));
            commands.add(command(List.of("create-connector-resource", "--poolname", pool.name()),
                    dialect.jndi(pool.jndiName())));
        });
        boolean castable = ServerSettings.castsDestinations(plan);
        plan.destinations().forEach(destination -> commands.add(adminObject(castable
                ? List.of("jakarta.jms.Destination", "--classname", "io.github.backstop.ra.BackstopMQ"
                        + destination.type())
                : List.of("jakarta.jms." + destination.type()), dialect.properties(destination, castable),
                dialect.jndi(destination.jndiName()))));
        plan.ports().forEach(port -> commands.add(adminObject(List.of("io.github.backstop.ra.BackstopListenerPort"),
                dialect.properties(port), port.jndiName())));
        ServerDataSources.jars(plan).forEach(jar -> commands.add(List.of("add-library", jar.path())));
        ServerDataSources.of(plan, TargetServer.PAYARA).forEach(dataSource -> {
            commands.add(jdbcPool(dataSource));
            commands.add(command(List.of("create-jdbc-resource", "--connectionpoolid", dataSource.name()),
                    dialect.jndi(dataSource.jndiName())));
        });
        plan.setup().runtime().names().forEach((name, value) -> commands.add(withProperties(new ArrayList<>(List.of(
                "create-custom-resource", "--restype", "java.lang.String", "--factoryclass",
                "org.glassfish.resources.custom.factory.PrimitivesAndStringFactory")), Map.of("value", value), name)));
        return commands;
    }

    private static List<String> jdbcPool(DataSourcePlan dataSource) {
        List<String> words = new ArrayList<>(List.of("create-jdbc-connection-pool", "--restype", dataSource.type(),
                "--datasourceclassname", dataSource.className(), "--steadypoolsize", "0", "--maxpoolsize",
                String.valueOf(dataSource.maximum())));
        dataSource.validationTable().ifPresent(table -> words.addAll(List.of("--isconnectvalidatereq=true",
                "--validationmethod", "table", "--validationtablename", table)));
        if (!dataSource.isolation().isEmpty()) {
            words.addAll(List.of("--isolationlevel", dataSource.isolation().replace("TRANSACTION_", "")
                    .replace('_', '-').toLowerCase(Locale.ROOT)));
        }
        return withProperties(words, dataSource.properties(), dataSource.name());
    }

    private static List<String> adminObject(List<String> type, Map<String, String> properties, String jndiName) {
        List<String> words = new ArrayList<>(List.of("create-admin-object", "--raname", ADAPTER, "--restype"));
        words.addAll(type);
        return withProperties(words, properties, jndiName);
    }

    static List<String> command(List<String> options, String operand) {
        List<String> words = new ArrayList<>(options);
        if (operand.startsWith("-")) {
            words.add("--");
        }
        words.add(Dialect.text(operand));
        return words;
    }

    private static List<String> pool(PoolPlan pool, Dialect dialect) {
        List<String> words = new ArrayList<>(List.of("create-connector-connection-pool", "--raname", ADAPTER,
                "--connectiondefinition", "jakarta.jms." + pool.type(), "--transactionsupport",
                pool.transactions().toString()));
        if (!pool.maximum().isEmpty()) {
            words.addAll(List.of("--maxpoolsize", pool.maximum()));
            if (Integer.parseInt(pool.maximum()) < 8) {
                words.addAll(List.of("--steadypoolsize", "0")); // the server's own default would be more
            }
        }
        return withProperties(words, dialect.properties(pool), pool.name());
    }

    private static List<String> withProperties(List<String> words, Map<String, String> properties, String operand) {
        if (!properties.isEmpty()) {
            words.addAll(List.of("--property", Quoting.properties(properties)));
        }
        return command(words, operand);
    }

    /** Returns what the plan sets in a server's configuration, by dotted names below that. */
    static List<String> configuration(Installation plan) {
        List<String> settings = new ArrayList<>(List.of("transaction-service.automatic-recovery=true"));
        plan.setup().timeout(TargetServer.PAYARA)
                .ifPresent(seconds -> settings.add("transaction-service.timeout-in-seconds=" + seconds));
        // By default Payara shows an adapter's classes only to applications that have a reference to it.
        if (plan.applications().stream().anyMatch(application -> application.contents().needsMqClient())) {
            settings.add("connector-service.class-loading-policy=global");
        }
        return settings;
    }

    /** Returns the lines that make transactions wait for recovery. Payara refuses an option that it already has. */
    static String jvmOption(String configuration) {
        return """
                if ! asadmin list-jvm-options --target %1$s | grep -qF -- %2$s; then
                  asadmin create-jvm-options --target %1$s -- %2$s
                fi
                """.formatted(configuration, "-Dfish.payara.jts.RecoveryResynchTimeout=0");
    }

    /** Returns the lines that give the server a random node id. It keeps one that it has, for its recovery. */
    static String nodeId(String configuration) {
        return """
                if ! asadmin get configs.config.%1$s.%2$s > /dev/null 2>&1; then
                  asadmin set configs.config.%1$s.%2$s="$(od -An -N8 -tx1 /dev/urandom | tr -d ' ')"
                fi
                """.formatted(configuration, "transaction-service.property.xa-servername");
    }

    /** Returns the lines that set the system properties. */
    static String systemProperties(Installation plan) {
        return lines(plan.setup().runtime().propertiesOn(TargetServer.PAYARA).entrySet().stream()
                .map(property -> command(List.of("create-system-properties"),
                        Quoting.properties(Map.ofEntries(property)))));
    }

    static String lines(Stream<List<String>> commands) {
        return commands.map(words -> words.stream().map(Quoting::shell)
                .collect(Collectors.joining(" ", "asadmin ", "\n"))).collect(Collectors.joining());
    }

    /** For a POSIX shell; ends at the first command that fails. */
    public static String script(Installation plan) {
        return "#!/bin/sh\n# Listener ports of " + Quoting.line(plan.name())
                + ". Before: asadmin deploy --name backstop backstop.rar\nset -e\n"
                + configuration(plan).stream().map(one -> "asadmin set configs.config.server-config." + one + "\n")
                        .collect(Collectors.joining())
                + nodeId("server-config") + jvmOption("server-config")
                + systemProperties(plan) + lines(of(plan).stream());
    }
}
