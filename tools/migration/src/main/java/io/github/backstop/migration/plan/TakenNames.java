// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.migration.internal.Change;
import io.github.backstop.migration.internal.Namespace;
import io.github.backstop.migration.internal.TargetServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The JNDI names that a new server's own configuration has. One clash stops the whole script, and with it every
 * application. The script removes nothing itself, because other applications may use the server's resource.
 */
final class TakenNames {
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
            wildFly("jboss/datasources/ExampleDS", "/subsystem=datasources/data-source=ExampleDS:remove, then reload"),
            new Taken(TargetServer.PAYARA, "payara.sh", "jdbc/__default", "give yours another name"),
            new Taken(TargetServer.PAYARA, "payara.sh", "jdbc/__TimerPool", "give yours another name"));

    private record Taken(TargetServer server, String script, String jndiName, String remedy) { }

    private TakenNames() { }

    private static Taken wildFly(String jndiName, String command) {
        return new Taken(TargetServer.WILDFLY, "wildfly.cli", jndiName, "if nothing else uses that one, first run "
                + command);
    }

    /** A configuration that stays on its kind of server has freed its names already. */
    static List<Change> clashes(ServerResources resources, Namespace namespace) {
        return TAKEN.stream().filter(taken -> namespace.servers().contains(taken.server())
                        && resources.origin.others().contains(taken.server()) && isCreated(taken.jndiName(), resources))
                .map(taken -> new Change(Set.of(taken.server()), Path.of(taken.script()), "binds " + taken.jndiName()
                        + ", a name that " + taken.server() + " has for a resource of its own; " + taken.remedy()))
                .toList();
    }

    private static boolean isCreated(String jndiName, ServerResources resources) {
        return resources.factories.has(jndiName) || resources.destinations.has(jndiName)
                || resources.dataSources.all().stream().anyMatch(source -> source.jndiName().equals(jndiName));
    }
}
