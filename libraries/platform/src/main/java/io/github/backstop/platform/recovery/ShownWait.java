// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import java.lang.management.ManagementFactory;
import java.util.UUID;
import javax.management.JMException;
import javax.management.ObjectName;

/** The MXBean of one wait. Only one thread at a time may show or hide it. */
public final class ShownWait implements RecoveryWaitMXBean {
    /** In a domain of its own, so that each port can ask without a search through the MXBeans of all ports. */
    static final String NAME = "io.github.backstop.recovery:type=Wait,id=";

    private volatile AwaitedResource awaited;
    private ObjectName registered;

    /** Returns whether it differs from what was shown last. */
    boolean show(AwaitedResource now) {
        boolean changed = !now.equals(awaited);
        awaited = now;
        try {
            if (registered == null) {
                registered = ManagementFactory.getPlatformMBeanServer()
                        .registerMBean(this, new ObjectName(NAME + UUID.randomUUID())).getObjectName();
            }
        } catch (JMException | RuntimeException notShown) {
            // the log has the wait too, and an exception would end it
        }
        return changed;
    }

    void hide() {
        try {
            if (registered != null) {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(registered);
            }
        } catch (JMException removedBySomebodyElse) {
            // the attempt's result must reach the server
        }
        registered = null;
    }

    @Override
    public AwaitedResource getAwaited() {
        return awaited;
    }
}
