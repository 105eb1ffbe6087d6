// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * The activations that this server's adapters have refused. They leave no port, so the console reads them here. The
 * MBean is a plain map of strings, and therefore keeps no class loader alive.
 */
public final class RefusedPorts {
    private static final String NAME = "io.github.backstop.internal:type=RefusedPorts";

    /** @param port its name or, if that could not be found out, the bean's or the destination's */
    public record Refusal(String port, String bean, String destination, String reason) {
    }

    private final Map<String, String[]> byPort;

    @SuppressWarnings("unchecked") // JMX proxies have no type arguments
    public RefusedPorts(MBeanServer server) {
        byPort = shared(server);
    }

    @SuppressWarnings("rawtypes")
    private static Map shared(MBeanServer server) {
        Map fresh = new ConcurrentHashMap<>();
        try {
            ObjectName name = new ObjectName(NAME);
            try {
                server.registerMBean(new StandardMBean(fresh, Map.class), name);
                return fresh;
            } catch (InstanceAlreadyExistsException expected) {
                return JMX.newMBeanProxy(server, name, Map.class);
            }
        } catch (JMException | SecurityException unmanaged) {
            return fresh; // the refusal is in the log, and must reach the server unchanged
        }
    }

    public void add(Refusal refusal) {
        byPort.put(refusal.port(), new String[] {refusal.bean(), refusal.destination(), refusal.reason()});
    }

    public void remove(String port) {
        byPort.remove(port);
    }

    public List<Refusal> list() {
        return byPort.entrySet().stream().map(entry ->
                new Refusal(entry.getKey(), entry.getValue()[0], entry.getValue()[1], entry.getValue()[2])).toList();
    }
}
