// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.rmi.server.RMIServerSocketFactory;
import java.util.Map;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;

/** Runs inside a test server and offers JMX on loopback. The JDK's own local agent listens on every address. */
public final class LoopbackJmxAgent {
    /** The system property that receives the connector's URL. */
    static final String ADDRESS = "backstop.test.jmx";

    /** RMI holds it only weakly. */
    private static JMXConnectorServer connector;

    private LoopbackJmxAgent() {
    }

    public static synchronized void agentmain(String arguments) throws IOException {
        if (connector != null) {
            return;
        }
        InetAddress loopback = InetAddress.getLoopbackAddress();
        System.setProperty("java.rmi.server.hostname", loopback.getHostAddress());
        RMIServerSocketFactory sockets = port -> new ServerSocket(port, 0, loopback);
        connector = new RMIConnectorServer(new JMXServiceURL("rmi", loopback.getHostAddress(), 0),
                Map.of(RMIConnectorServer.RMI_SERVER_SOCKET_FACTORY_ATTRIBUTE, sockets),
                ManagementFactory.getPlatformMBeanServer());
        connector.start();
        System.setProperty(ADDRESS, connector.getAddress().toString());
    }
}
