// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.check;

import com.ibm.mq.MQException;
import io.github.backstop.formats.internal.BuildVersion;
import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.management.ReleaseMXBean;
import io.github.backstop.ra.support.AdapterMessage;
import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.UUID;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** Names the release in the log, and in JMX until it is closed. */
public final class RunningRelease implements ReleaseMXBean, AutoCloseable {

    private final String name = "io.github.backstop:type=Release,id=" + UUID.randomUUID();
    private final String adapter = BuildVersion.text();

    private RunningRelease() { }

    /** A failure is only logged, so that the adapter still starts. */
    public static RunningRelease announce() {
        RunningRelease release = new RunningRelease();
        AdapterMessage.VERSION.log(release.adapter);
        try {
            ManagementFactory.getPlatformMBeanServer().registerMBean(
                    new StandardMBean(release, ReleaseMXBean.class, true), new ObjectName(release.name));
        } catch (JMException e) {
            new PortLog().write(PortMessage.MANAGEMENT_FAILED, "(release)", release.name, e);
        }
        return release;
    }

    @Override
    public String getAdapter() {
        return adapter;
    }

    @Override
    public String getClient() {
        try {
            return Objects.toString(MQException.class.getPackage().getImplementationVersion(), "unknown")
                    .replaceFirst(" .*", ""); // a build's name follows
        } catch (NoClassDefFoundError wrapsAnotherProvider) {
            return "none";
        }
    }

    @Override
    public void close() {
        try {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(name));
        } catch (JMException ignored) {
            // it was never registered, or is closed already
        }
    }
}
