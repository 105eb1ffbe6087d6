// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.TreeSet;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** The queues that ports read. A raised BackoutCount counts there as a failed delivery, even without BOTHRESH. */
final class PortInputs {
    private PortInputs() {
    }

    /** Returns them as configured, for the running and stopped ports of all adapters in this JVM. */
    static Set<String> ofThisServer() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        Set<String> queues = new TreeSet<>();
        try {
            for (ObjectName port : server.queryNames(new ObjectName("io.github.backstop:type=QueueAccess,*"), null)) {
                queues.add(inputOf(server, port));
            }
        } catch (JMException e) {
            throw new IllegalStateException("The ports' input queues cannot be read: " + e, e);
        }
        queues.remove("");
        return queues;
    }

    private static String inputOf(MBeanServer server, ObjectName port) throws JMException {
        try {
            return (String) server.getAttribute(port, "InputQueue");
        } catch (InstanceNotFoundException undeployed) {
            return "";
        }
    }
}
