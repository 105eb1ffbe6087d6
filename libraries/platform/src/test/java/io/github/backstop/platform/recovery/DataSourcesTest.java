// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DataSourcesTest {
    private final List<ObjectName> registered = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();

    /** The channel of a jar whose application was undeployed, so that its class loader is closed. */
    private record Undeployed(Runnable loadClass) implements DataSourceChannel {
        @Override
        public Map<String, Throwable> failuresSince(long nanoTime) {
            loadClass.run();
            return Map.of();
        }

        @Override
        public void rollBackAbandoned(int formatId, byte[] globalTransactionId) {
            loadClass.run();
        }

        @Override
        public boolean hasTakenOverCommit(int formatId, byte[] globalTransactionId) {
            loadClass.run();
            return false;
        }
    }

    @AfterEach
    void unregister() throws JMException {
        for (ObjectName name : registered) {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
        }
    }

    /** The MBean server chooses the order, so every channel fails. */
    @Test
    void aJarThatCanNoLongerLoadItsClassesKeepsNoOtherFromBeingAsked() throws JMException {
        for (String jar : List.of("a", "b")) {
            register("closed-" + jar, () -> {
                throw new NoClassDefFoundError("FailureNotes$Note");
            });
            register("stopped-" + jar, () -> {
                throw new IllegalStateException("the class loader has been stopped");
            });
        }

        DataSources.rollBackAbandoned(1, new byte[] {1});

        assertThat(asked).containsExactlyInAnyOrder("closed-a", "closed-b", "stopped-a", "stopped-b");
    }

    private void register(String id, Runnable failure) throws JMException {
        DataSourceChannel channel = new Undeployed(() -> {
            asked.add(id);
            failure.run();
        });
        registered.add(ManagementFactory.getPlatformMBeanServer().registerMBean(
                new StandardMBean(channel, DataSourceChannel.class),
                new ObjectName(DataSourceChannel.NAME + ",id=" + id)).getObjectName());
    }
}
