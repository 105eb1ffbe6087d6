// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import static org.assertj.core.api.Assertions.assertThat;

import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

class DepthRefreshTest {

    /** What a page asks of a port for its depths. */
    public interface WatchedMXBean {
        String getName();

        void refreshWatchedQueues(long maxAgeMillis, long waitMillis);
    }

    /** A port that has lost its adapter stays in JMX, and refuses every operation. */
    private static final class WithoutAdapter implements WatchedMXBean {
        @Override
        public String getName() {
            return "orders";
        }

        @Override
        public void refreshWatchedQueues(long maxAgeMillis, long waitMillis) {
            throw new IllegalStateException("the server has stopped the adapter");
        }
    }

    @Test
    void aPortThatHasLostItsAdapterBreaksNeitherTheOverviewNorTheIndex() throws JMException {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        jmx.registerMBean(new StandardMBean(new WithoutAdapter(), WatchedMXBean.class, true),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"orders\""));

        assertThat(new Ports(jmx).withQueues()).extracting(port -> port.view().name()).containsExactly("orders");
        assertThat(QueueReadings.of(jmx, true).on("orders", "QM1")).isEmpty();
    }
}
