// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.platform.recovery.AwaitedResource;
import io.github.backstop.platform.recovery.RecoveryWaitMXBean;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** What a data source shows while recovery waits for its database. */
public final class WaitingRecovery {
    private WaitingRecovery() { }

    public static ObjectName in(MBeanServer server) throws JMException {
        RecoveryWaitMXBean wait = () -> new AwaitedResource("database shop", "no grant", "a.Refusal", "delete marker");
        return server.registerMBean(wait, new ObjectName("io.github.backstop.recovery:type=Wait,id=a")).getObjectName();
    }
}
