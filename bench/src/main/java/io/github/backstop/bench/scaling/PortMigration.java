// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.scaling;

import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.migration.write.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Migrates a cell in which each listener port has its own factory, queue, variable and bean. */
final class PortMigration {

    private static final String XMI = "<xmi:XMI xmlns:xmi='http://www.omg.org/XMI'>";

    private PortMigration() {
    }

    /** Returns how long reading, planning and writing took. */
    static long nanos(int ports, Path scratch) throws IOException {
        Path cell = scratch.resolve("cell");
        write(cell.resolve("nodes/n/servers/s/server.xml"), ports,
                XMI + "<Server><services xmi:type='listener:MessageListenerService'>",
                "<listenerPorts name='P#' connectionFactoryJNDIName='jms/F#' destinationJNDIName='jms/Q#'/>",
                "</services></Server></xmi:XMI>");
        write(cell.resolve("resources.xml"), ports, XMI + "<JMSProvider>", """
                <factories xmi:type='mq:MQQueueConnectionFactory' jndiName='jms/F#' host='localhost'
                    authDataAlias='user#'/>
                <factories xmi:type='mq:MQQueue' jndiName='jms/Q#' baseQueueName='${V#}'/>""",
                "</JMSProvider></xmi:XMI>");
        write(cell.resolve("variables.xml"), ports, "<VariableMap>", "<entries symbolicName='V#' value='Q#'/>",
                "</VariableMap>");
        write(cell.resolve("applications/a.ear/deployments/a/m.jar/META-INF/ibm-ejb-jar-bnd.xml"), ports,
                "<ejb-jar-bnd>", """
                <message-driven name='B#'><listener-port name='P#'/>
                    <resource-ref name='jms/factory' binding-name='jms/F#'/></message-driven>""", "</ejb-jar-bnd>");
        try {
            long start = System.nanoTime();
            ServerPlan plan = Planner.of(Cell.read(cell)).get(0);
            new Output(scratch.resolve("out")).write(plan);
            long nanos = System.nanoTime() - start;
            if (plan.ports().stream().filter(port -> port.beans().size() == 1).count() != ports) {
                throw new IllegalStateException("not all " + ports + " ports were migrated with their beans");
            }
            return nanos;
        } catch (UnreadableInputException e) {
            throw new IOException(e);
        }
    }

    private static void write(Path file, int count, String head, String template, String tail) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, IntStream.range(0, count).mapToObj(i -> template.replace("#", Integer.toString(i)))
                .collect(Collectors.joining("\n", head, tail)));
    }
}
