// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.jmx;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import java.lang.management.ManagementFactory;
import javax.management.MBeanServer;

/** Makes the MBean server injectable, so that a test can give a service its own. */
@Dependent
public class MBeanServerProducer {

    @Produces
    MBeanServer platformServer() {
        return ManagementFactory.getPlatformMBeanServer();
    }
}
