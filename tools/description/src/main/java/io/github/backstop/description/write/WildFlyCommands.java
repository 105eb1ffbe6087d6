// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.ServerSetup;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.TransactionLevel;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The plan for WildFly's command line, to be run once backstop.rar is deployed. */
public final class WildFlyCommands {
    private static final String ADAPTER = "/subsystem=resource-adapters/resource-adapter=backstop";
    /** WildFly has one transaction level for each adapter, and recovers only the ports of one with XA. */
    private static final Map<TransactionLevel, String> ADAPTERS = Map.of(TransactionLevel.XA, ADAPTER,
            TransactionLevel.LOCAL, ADAPTER + "-local", TransactionLevel.NONE, ADAPTER + "-no-transaction");

    /** Last, because WildFly applies no further change to its transactions before the restart. */
    private static final String NODE_ID = """
            # With WildFly's default node id, Backstop refuses two-phase commits. A new id applies from the next start.
            set started=`/core-service=platform-mbean/type=runtime:read-attribute(name=start-time)`
            set uptime=`/core-service=platform-mbean/type=runtime:read-attribute(name=uptime)`
            if (result == "1") of /subsystem=transactions:read-attribute(name=node-identifier, resolve-expressions=true)
            /system-property=generated.node.id:add(value=$started-$uptime)
            /subsystem=transactions:write-attribute(name=node-identifier, value="${jboss.tx.node.id,generated.node.id}")
            end-if
            """;

    private final StringBuilder script = new StringBuilder();
    private final Set<String> objectNames = new HashSet<>();

    private final Dialect dialect;

    private WildFlyCommands(Installation plan) {
        dialect = new Dialect(TargetServer.WILDFLY, plan);
    }

    public static String script(Installation plan) {
        return new WildFlyCommands(plan).write(plan);
    }

    private String write(Installation plan) {
        script.append("# Listener ports of ").append(Quoting.line(plan.name()))
                .append(". Before: deploy ").append(plan.namespace().adapter())
                .append(plan.namespace() == Namespace.JAVAX ? " --name=backstop.rar --runtime-name=backstop.rar" : "")
                .append("\nbatch\n");
        serverSettings(plan.setup());
        List<TransactionLevel> levels = Stream.concat(Stream.of(TransactionLevel.XA),
                plan.pools().stream().map(PoolPlan::transactions)).distinct().toList();
        levels.forEach(level -> line(ADAPTERS.get(level) + ":add(archive=backstop.rar, transaction-support=" + level
                + ")"));
        plan.pools().forEach(this::pool);
        for (PortPlan port : plan.ports()) {
            adminObject(port.name(), "ListenerPortSettings", port.jndiName(), dialect.properties(port));
        }
        for (DestinationPlan destination : plan.destinations()) {
            boolean castable = ServerSettings.castsDestinations(plan);
            adminObject(destination.jndiName(), (castable ? "BackstopMQ" : "Backstop") + destination.type(),
                    destination.jndiName(), dialect.properties(destination, castable));
        }
        script.append("run-batch\n");
        levels.forEach(level -> line(ADAPTERS.get(level) + ":activate"));
        ServerDataSources.of(plan, TargetServer.WILDFLY).stream()
                .map(dataSource -> WildFlyDataSources.script(dataSource, dialect))
                .forEach(script::append);
        return script.append(NODE_ID).toString();
    }

    private void serverSettings(ServerSetup setup) {
        setup.timeout(TargetServer.WILDFLY).ifPresent(seconds -> script.append(
                "/subsystem=transactions:write-attribute(name=default-timeout, value=" + seconds + ")\n"));
        setup.runtime().propertiesOn(TargetServer.WILDFLY).forEach((name, value) ->
                script.append("/system-property=" + name + ":add(value=" + Quoting.cli(value) + ")\n"));
        setup.runtime().names().forEach((name, value) -> script.append("/subsystem=naming/binding=" + jndi(name)
                + ":add(binding-type=simple, value=" + Quoting.cli(value) + ")\n"));
    }

    private void pool(PoolPlan pool) {
        Map<String, String> properties = dialect.properties(pool);
        String at = ADAPTERS.get(pool.transactions()) + "/connection-definitions=" + Quoting.cli(pool.name());
        if (pool.xa() && !properties.containsKey("password")) {
            script.append("# If the queue manager checks passwords, set MQ_RECOVERY_USER and MQ_RECOVERY_PASSWORD.\n");
        }
        // With use-ccm, a bean-managed transaction takes over the sessions that are open.
        line(at + ":add(class-name=io.github.backstop.ra.outbound.BackstopManaged" + pool.type() + ", jndi-name="
                + jndi(pool.jndiName()) + ", enabled=true"
                + (pool.maximum().isEmpty() ? "" : ", max-pool-size=" + pool.maximum())
                + (pool.securityApplication() ? ", security-application=true" : "")
                + (pool.xa() ? recovery(properties) : "") + ", use-ccm=false)");
        properties(at, properties);
    }

    /** WildFly recovers no transactions of a pool that has no recovery user. */
    private static String recovery(Map<String, String> properties) {
        return ", recovery-username="
                + Quoting.cli(properties.getOrDefault("userName", "${env.MQ_RECOVERY_USER:backstop}"))
                + ", recovery-password="
                + Quoting.cli(properties.getOrDefault("password", "${env.MQ_RECOVERY_PASSWORD:none}"));
    }

    /** The command line expands variables in an address, so the name there has plain characters only. */
    private void adminObject(String name, String className, String jndiName, Map<String, String> properties) {
        String plain = name.replaceAll("[^A-Za-z0-9 ._-]", "_");
        while (!objectNames.add(plain)) {
            plain += "_" + objectNames.size();
        }
        String at = ADAPTER + "/admin-objects=" + Quoting.cli(plain);
        line(at + ":add(class-name=io.github.backstop.ra." + className + ", jndi-name=" + jndi(jndiName) + ")");
        properties(at, properties);
    }

    private String jndi(String name) {
        return Quoting.cli(Dialect.text(dialect.jndi(name)));
    }

    private void properties(String at, Map<String, String> properties) {
        properties.forEach((name, value) -> line(at + "/config-properties=" + name + ":add(value="
                + Quoting.cli(value) + ")"));
    }

    private void line(String operation) {
        script.append(operation).append('\n');
    }
}
