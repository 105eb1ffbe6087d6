// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import static io.github.backstop.platform.CommandWords.poolName;
import static io.github.backstop.platform.CommandWords.word;

import io.github.backstop.platform.DomainMember;
import io.github.backstop.platform.PayaraAdapter;
import io.github.backstop.platform.Product;
import io.github.backstop.platform.RecoveryLimit;
import io.github.backstop.platform.RecoveryPool;
import io.github.backstop.platform.RecoveryPool.Reference;
import io.github.backstop.platform.ServerSetup;
import io.github.backstop.port.explain.Remedy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Words fixes for the server that was checked. In a domain, they name its configuration or the server itself. */
record ServerCommands(ServerSetup setup) {

    private static final String NODE_ID = "jboss.tx.node.id";
    /** WildFly does not start its transaction manager with a longer id. */
    private static final int LONGEST_NODE_ID = 23;

    /** Also lifts the recovery's time limit, which would otherwise be the next finding. */
    Remedy enableRecovery() {
        String assignment = "automatic-recovery=true";
        if (setup.recoveryLimit() != RecoveryLimit.OPTION_MISSING) {
            return payaraBootSetting(assignment);
        } else if (setup.micro()) {
            return Remedy.of("restart it with", RecoveryLimit.OPTION)
                    .and(" ", preBootLine("before -jar and", assignment));
        }
        return payaraBootSetting(assignment).then(createJvmOption(RecoveryLimit.OPTION))
                .then(restartPayara());
    }

    Remedy addJvmOption(String option) {
        return setup.member().isPresent() ? createJvmOption(option).then(restart()) : createJvmOption(option)
                .and(", ", "then restart the server. On Payara Micro, put the option before -jar");
    }

    private Remedy createJvmOption(String option) {
        return Remedy.run("asadmin create-jvm-options "
                + setup.member().map(member -> "--target " + word(member.configuration()) + " ").orElse("")
                + "-- " + option);
    }

    private Remedy restartPayara() {
        return setup.member().isPresent() ? restart() : Remedy.run("asadmin restart-domain");
    }

    Remedy setTimeout(long seconds) {
        return switch (setup.server()) {
            case PAYARA -> setPayaraTimeout(seconds);
            case WILDFLY -> Remedy.run(profile()
                    + "/subsystem=transactions:write-attribute(name=default-timeout, value=" + seconds + ")");
            default -> Remedy.run("<transaction totalTranLifetimeTimeout=\"" + seconds + "s\"/>");
        };
    }

    /** Keeps a timeout that is still in force, so that Payara needs no restart. */
    private Remedy setPayaraTimeout(long seconds) {
        long inForce = setup.transactionTimeout().toSeconds();
        Remedy set = payaraBootSetting("timeout-in-seconds=" + (inForce > 0 ? inForce : seconds));
        if (inForce > 0 || setup.micro()) {
            return set;
        }
        return setup.member().isPresent() ? set.then(restart()) : set.and(", ", "then restart the server");
    }

    Remedy restart() {
        if (setup.server() == Product.WILDFLY) {
            return Remedy.run(cli(restartOperation()));
        }
        return setup.member().map(member -> Remedy.run("asadmin restart-instance " + word(member.name())))
                .orElse(Remedy.of("restart the server. On Payara Micro, set it in the --prebootcommandfile"));
    }

    /** Names the instance, because Payara refuses a group that has the reference while one instance lacks it. */
    Remedy putInForce(RecoveryPool pool) {
        List<String> commands = new ArrayList<>();
        if (!pool.enabled()) {
            commands.add("set " + word("resources.connector-resource." + pool.resource() + ".enabled=true"));
        }
        if (pool.reference() == Reference.MISSING) {
            commands.add(createReference() + " " + word(pool.resource()));
        } else if (pool.reference() == Reference.DISABLED) {
            commands.add("set " + word("servers.server." + setup.member().map(DomainMember::name)
                    .orElse("server") + ".resource-ref." + pool.resource() + ".enabled=true"));
        }
        return setup.micro() ? postBootLines(commands) : asadmin(commands);
    }

    Remedy createRecoveryPool(NeededPool needed) {
        String pool = poolName(needed.queueManager());
        List<String> commands = new ArrayList<>();
        List<String> variables = new ArrayList<>();
        Map<String, String> properties = new TreeMap<>(needed.properties());
        for (String secret : new TreeSet<>(needed.secrets())) {
            String name = (pool + "_" + secret).replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
            if (setup.micro()) {
                variables.add(name);
            } else {
                commands.add("create-password-alias " + name);
            }
            properties.put(secret, (setup.micro() ? "${ENV=" : "${ALIAS=") + name + "}");
        }
        commands.add("create-connector-connection-pool --raname " + word(PayaraAdapter.name())
                + " --connectiondefinition jakarta.jms.ConnectionFactory --transactionsupport XATransaction "
                + "--steadypoolsize 0 " + propertyOption(properties) + pool);
        commands.add("create-connector-resource " + setup.member().map(member -> "--target " + word(member.owner())
                + " ").orElse("") + "--poolname " + pool + " jms/" + pool);
        if (!setup.micro()) {
            return asadmin(commands);
        }
        return variables.isEmpty() ? postBootLines(commands)
                : Remedy.of("put the port's secrets into " + String.join(" and ", variables) + ",")
                        .and(" ", postBootLines(commands));
    }

    private static Remedy asadmin(List<String> commands) {
        return Remedy.run(commands.stream().map(command -> "asadmin " + command).toArray(String[]::new));
    }

    /** Micro's file has no separator but the end of a line, and a reason or a log entry has only one line. */
    private static Remedy postBootLines(List<String> commands) {
        Remedy steps = Remedy.of("restart the server with more in its --postbootcommandfile, after the adapter's "
                + "deploy:");
        return new Remedy(steps.line() + " the line `" + String.join("` and, below it, the line `", commands) + "`",
                steps.and(" ", Remedy.run(commands.toArray(String[]::new))).steps());
    }

    /** Payara acts on colons, equals signs and quotes that have no backslash. */
    private static String propertyOption(Map<String, String> properties) {
        if (properties.isEmpty()) {
            return "";
        }
        return "--property " + word(properties.entrySet().stream()
                .map(one -> one.getKey() + "=" + one.getValue().replaceAll("[\\\\:=\"']", "\\\\$0"))
                .collect(Collectors.joining(":"))) + " ";
    }

    Remedy setRecoveryLogin(ServerSetup.Factory factory) {
        String at = profile() + factory.address();
        return Remedy.of("if the queue manager checks passwords, give the server the variables MQ_RECOVERY_USER and "
                + "MQ_RECOVERY_PASSWORD. Then run", cli(String.join(",",
                at + ":write-attribute(name=recovery-username,value=\"${env.MQ_RECOVERY_USER:backstop}\")",
                at + ":write-attribute(name=recovery-password,value=\"${env.MQ_RECOVERY_PASSWORD:none}\")",
                at + ":undefine-attribute(name=no-recovery)", restartOperation())));
    }

    private String createReference() {
        return "create-resource-ref --target " + word(setup.member().map(DomainMember::owner).orElse("server"));
    }

    /** Returns how this server gets a node id that no other server has. */
    Remedy setNodeId(Properties system) {
        if (setup.server() == Product.PAYARA) {
            String id = digest(system.getProperty("com.sun.aas.hostName")
                    + system.getProperty("com.sun.aas.instanceRoot"));
            Remedy set = payaraBootSetting("property.xa-servername=" + id);
            return setup.micro() ? set : set.then(restartPayara());
        } else if (setup.member().isEmpty()) {
            return setStandaloneNodeId(system);
        }
        DomainMember member = setup.member().get();
        String id = freeNodeId(member, system);
        String property = system.getProperty(NODE_ID, "1");
        if (property.equals(id)) {
            return restart();
        } else if (!property.equals(setup.nodeId())) {
            return Remedy.of("let node-identifier in " + profile() + "/subsystem=transactions read ${" + NODE_ID
                    + "}, give that system property another value on each server, and restart them");
        }
        // With boot-time=false, it overrides what the server inherits from the command line of domain.sh.
        return Remedy.run(cli("/host=" + member.owner() + "/server-config=" + member.name() + "/system-property="
                + NODE_ID + ":add(value=\"" + id + "\",boot-time=false)," + restartOf(member)));
    }

    private Remedy setStandaloneNodeId(Properties system) {
        String id = idOfPlace("", system);
        if (system.getProperty(NODE_ID, "1").equals(setup.nodeId())) {
            return Remedy.of("restart it, and always start it, with", "-D" + NODE_ID + "=" + id);
        }
        return Remedy.run(cli("/subsystem=transactions:write-attribute(name=node-identifier,value=" + id + "),"
                + restartOperation()));
    }

    private String freeNodeId(DomainMember member, Properties system) {
        String name = member.owner() + ":" + member.name();
        if (name.matches("[\\w.:-]{1," + LONGEST_NODE_ID + "}") && !name.equals(setup.nodeId())) {
            return name;
        }
        return idOfPlace(name, system);
    }

    private static String idOfPlace(String name, Properties system) {
        return digest(name + system.getProperty("jboss.qualified.host.name")
                + system.getProperty("jboss.server.data.dir"));
    }

    /** The log, the port and the check must all propose the same id. */
    private static String digest(String place) {
        return UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8)).toString().substring(0, LONGEST_NODE_ID);
    }

    /** Returns what stands before the address of one of WildFly's subsystems. */
    private String profile() {
        return setup.member().map(member -> "/profile=" + member.configuration()).orElse("");
    }

    /** Payara Micro has no asadmin. */
    private Remedy payaraBootSetting(String assignment) {
        return setup.micro() ? preBootLine("restart it with", assignment)
                : Remedy.run("asadmin set " + word(transactionService() + assignment));
    }

    private Remedy preBootLine(String lead, String assignment) {
        return Remedy.of(lead + " this line in its --prebootcommandfile:", "set " + transactionService() + assignment);
    }

    private String transactionService() {
        return "configs.config." + setup.member().map(DomainMember::configuration).orElse("server-config")
                + ".transaction-service.";
    }

    private String restartOperation() {
        return setup.member().map(ServerCommands::restartOf).orElse("shutdown --restart=true");
    }

    private static String restartOf(DomainMember member) {
        return "/host=" + member.owner() + "/server=" + member.name() + ":restart(blocking=true)";
    }

    private static String cli(String operations) {
        return "jboss-cli.sh --connect --commands=" + word(operations);
    }
}
