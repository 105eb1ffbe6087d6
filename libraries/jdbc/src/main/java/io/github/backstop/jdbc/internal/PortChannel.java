// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.formats.internal.BuildVersion;
import io.github.backstop.platform.recovery.DataSourceChannel;
import java.lang.management.ManagementFactory;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** The data sources' end of the channel to the listener ports. */
final class PortChannel implements DataSourceChannel {
    private PortChannel() { }

    static void register() {
        try {
            ManagementFactory.getPlatformMBeanServer().registerMBean(
                    new StandardMBean(new PortChannel(), DataSourceChannel.class),
                    new ObjectName(NAME + ",id=" + UUID.randomUUID() + ",release="
                            + ObjectName.quote(BuildVersion.text())));
        } catch (JMException | RuntimeException | LinkageError e) {
            LogMessage.NO_CHANNEL.log(e);
        }
    }

    @Override
    public Map<String, Throwable> failuresSince(long nanoTime) {
        return FailureNotes.since(nanoTime);
    }

    @Override
    public void rollBackAbandoned(int formatId, byte[] globalTransactionId) {
        UndecidedBranches.rollBack(formatId, Base64.getEncoder().encodeToString(globalTransactionId));
    }

    @Override
    public boolean hasTakenOverCommit(int formatId, byte[] globalTransactionId) {
        return TakenOverCommits.isLast(formatId, Base64.getEncoder().encodeToString(globalTransactionId));
    }
}
