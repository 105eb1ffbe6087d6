// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import java.lang.management.ManagementFactory;
import java.util.UUID;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * Passes a server's stop on to adapters in other archives, which share no class with this one. Signal handlers run one
 * after another, so each archive would otherwise close its gates only when the one before it has drained.
 */
final class OtherArchives {
    private static final String NAME = "io.github.backstop.internal:type=ServerStop,id=";

    private OtherArchives() { }

    /** Returns what ends the listening. The action must not wait. */
    static Runnable listen(Runnable action) throws JMException {
        ObjectName name = new ObjectName(NAME + UUID.randomUUID());
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        server.registerMBean(new StandardMBean(action, Runnable.class), name);
        return () -> {
            try {
                server.unregisterMBean(name);
            } catch (JMException e) {
                LifecycleMessage.NOT_WATCHED.log("the stop of other adapters", e);
            }
        };
    }

    /** Runs the action of every listener, this archive's too. */
    static void announceStop() {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            for (ObjectName listener : server.queryNames(new ObjectName(NAME + "*"), null)) {
                try {
                    server.invoke(listener, "run", null, null);
                } catch (InstanceNotFoundException stoppedMeanwhile) {
                    // it has no ports left
                }
            }
        } catch (JMException | RuntimeException e) { // each still learns of the stop in its turn
            LifecycleMessage.NOT_WATCHED.log("the stop of other adapters", e);
        }
    }
}
