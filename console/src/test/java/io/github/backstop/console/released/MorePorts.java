// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.port.status.RefusedPorts;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** The ports that {@link Scenario} lacks. LP.WAITS is not a real one, whose message would stop waiting by itself. */
record MorePorts(MBeanServer jmx) {

    void add() {
        new RefusedPorts(jmx).add(new RefusedPorts.Refusal("LP.REFUSED", "InvoiceBean", "INVOICES", "no such queue"));
        try {
            FakePort.full("LP.WAITS").in(jmx);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    void remove() {
        new RefusedPorts(jmx).remove("LP.REFUSED");
        try {
            ObjectName waits = new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP.WAITS\"");
            if (jmx.isRegistered(waits)) {
                jmx.unregisterMBean(waits);
            }
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }
}
