// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import java.time.Instant;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

class PortActivityTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final Ports ports = new Ports(server);
    private final PortActivity activity = new PortActivity(ports);
    private final FakePort port = new FakePort("orders", "STARTED");

    private List<String> chart() {
        return activity.of(ports.view("orders")).stream().map(one -> one.commits() + "/" + one.failures()).toList();
    }

    @Test
    void countsEachIntervalFromTheConsolesStartAndAcrossARedeployment() throws Exception {
        port.with("Committed", 1000L).in(server);
        activity.begin();
        port.with("Committed", 1005L).with("RolledBack", 2L);
        activity.sample(Instant.EPOCH);
        port.with("Committed", 3L);
        activity.sample(Instant.EPOCH);
        port.with("RolledBack", 9L);

        assertThat(chart()).containsExactly("5/2", "3/2", "0/7");
    }

    @Test
    void keepsTheLatestIntervalsOnly() throws Exception {
        port.in(server);
        for (long step = 1; step <= 100; step++) {
            port.with("Committed", step * step);
            activity.sample(Instant.EPOCH);
        }

        assertThat(chart()).hasSize(PortActivity.INTERVALS).endsWith("199/0", "0/0");
    }
}
