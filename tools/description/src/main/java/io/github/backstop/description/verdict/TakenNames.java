// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.verdict;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.PoolPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The JNDI names that a new server's own configuration has or forbids. One that the user can free must be freed before
 * the script runs, which removes nothing itself, because other applications may use the server's resource. In place of
 * any other, the script creates a name that the server allows.
 */
public final class TakenNames {
    private static final String BROKER = "/subsystem=messaging-activemq/server=default/";
    private static final List<Taken> TAKEN = List.of(
            wildFly("ConnectionFactory", BROKER + "connection-factory=InVmConnectionFactory:remove"),
            wildFly("jboss/exported/jms/RemoteConnectionFactory",
                    BROKER + "connection-factory=RemoteConnectionFactory:remove"),
            wildFly("JmsXA", BROKER + "pooled-connection-factory=activemq-ra:write-attribute(name=entries, "
                    + "value=[java:jboss/DefaultJMSConnectionFactory]), then reload"),
            wildFly("jboss/DefaultJMSConnectionFactory", BROKER + "pooled-connection-factory=activemq-ra"
                    + ":write-attribute(name=entries, value=[java:/JmsXA]), then reload"),
            wildFly("jms/queue/DLQ", BROKER + "jms-queue=DLQ:remove"),
            wildFly("jms/queue/ExpiryQueue", BROKER + "jms-queue=ExpiryQueue:remove"),
            wildFly("jboss/datasources/ExampleDS", "/subsystem=datasources/data-source=ExampleDS:remove, then reload"));

    private record Taken(TargetServer server, String jndiName, String remedy) { }

    private TakenNames() { }

    private static Taken wildFly(String jndiName, String command) {
        return new Taken(TargetServer.WILDFLY, jndiName, "If nothing else uses that one, first run " + command);
    }

    /** A configuration that stays on its kind of server has freed its names already. */
    public static List<Change> clashes(List<PoolPlan> pools, List<DestinationPlan> destinations,
                                       List<DataSourcePlan> dataSources, Origin origin, Namespace namespace) {
        List<String> created = Stream.of(pools.stream().map(PoolPlan::jndiName),
                destinations.stream().map(DestinationPlan::jndiName),
                dataSources.stream().map(DataSourcePlan::jndiName)).flatMap(names -> names).toList();
        Stream<Change> taken = TAKEN.stream().filter(one -> created.contains(one.jndiName())).map(one ->
                change(one.server(), one.jndiName(), "has for a resource of its own. " + one.remedy()).onServer());
        Stream<Change> refused = created.stream().filter(name -> !name.equals(JndiNames.PAYARA_DEFAULT_FACTORY))
                .flatMap(name -> Stream.of(TargetServer.values()).flatMap(server -> refusal(server, name).stream()));
        return Stream.concat(taken, refused).filter(change -> namespace.servers().containsAll(change.servers())
                && origin.others().containsAll(change.servers())).toList();
    }

    private static Optional<Change> refusal(TargetServer server, String name) {
        String allowed = JndiNames.allowedOn(server, name);
        if (!allowed.equals(name)) {
            return Optional.of(change(server, allowed + " in place of " + name, "has taken or does not allow. Ports "
                    + "and bindings follow. Change the name wherever else an application has it").whenCalled());
        }
        return Optional.of(change(server, name, "does not allow in its configuration. Use one such as jms/name"))
                .filter(any -> JndiNames.isOfOneApplication(name));
    }

    private static Change change(TargetServer server, String jndiName, String why) {
        String script = switch (server) {
            case PAYARA -> "payara.sh";
            case WILDFLY -> "wildfly.cli";
            case LIBERTY -> "liberty-server.xml";
        };
        return new Change(Set.of(server), Path.of(script), "binds " + jndiName + ", a name that " + server + " " + why);
    }
}
