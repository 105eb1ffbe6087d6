// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.github.backstop.port.check.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * The listener ports of a server in another process, by JMX as any console sees them. Reached by attaching: no
 * server needs a setting for it.
 */
final class ServerPorts implements AutoCloseable {
    private final JMXConnector connector;
    private final MBeanServerConnection beans;

    private ServerPorts(JMXConnector connector) throws IOException {
        this.connector = connector;
        beans = connector.getMBeanServerConnection();
    }

    static ServerPorts of(ProcessHandle java) {
        try {
            VirtualMachine machine = VirtualMachine.attach(String.valueOf(java.pid()));
            try {
                machine.loadAgent(agent().toString());
                return new ServerPorts(JMXConnectorFactory.connect(
                        new JMXServiceURL(machine.getSystemProperties().getProperty(LoopbackJmxAgent.ADDRESS))));
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException | AgentLoadException | AgentInitializationException refused) {
            throw new IllegalStateException(refused);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Path agent() throws IOException {
        Path jar = Files.createTempFile("jmx-agent", ".jar");
        jar.toFile().deleteOnExit();
        return new Archive().classes("", LoopbackJmxAgent.class).text("META-INF/MANIFEST.MF",
                "Manifest-Version: 1.0\nAgent-Class: " + LoopbackJmxAgent.class.getName() + "\n").write(jar);
    }

    /** The port, whether it is there or not. */
    ServerPort port(String name) {
        return new ServerPort(beans, name);
    }

    /** Returns the fixes that the check of this port and its server gives. */
    List<String> fixes(String port) throws IOException, JMException {
        return check(port).map(Finding::remedy).toList();
    }

    /** Returns that check's findings of one rule, each as a line. */
    List<String> findings(String port, String rule) throws IOException, JMException {
        return check(port).filter(finding -> finding.rule().equals(rule))
                .map(finding -> String.join("; ", finding.toRow())).toList();
    }

    private Stream<Finding> check(String port) throws IOException, JMException {
        ObjectName check = new ObjectName("io.github.backstop:type=Check,name=" + ObjectName.quote(port));
        String[][] ofPort = (String[][]) beans.invoke(check, "checkPort", null, null);
        String[][] ofServer = (String[][]) beans.invoke(check, "checkServer", new Object[] {new String[] {port}},
                new String[] {String[].class.getName()});
        // The server's first row is its node id.
        return Stream.concat(Stream.of(ofPort), Stream.of(ofServer).skip(1)).map(Finding::ofRow);
    }

    /** Returns every port of the server. */
    List<ServerPort> all() throws IOException, JMException {
        return beans.queryNames(new ObjectName("io.github.backstop:type=ListenerPort,*"), null).stream()
                .map(name -> port(ObjectName.unquote(name.getKeyProperty("name")))).toList();
    }

    @Override
    public void close() {
        try {
            connector.close();
        } catch (IOException serverHasGone) {
            throw new UncheckedIOException(serverHasGone);
        }
    }
}
