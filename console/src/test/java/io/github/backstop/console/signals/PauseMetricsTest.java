// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.ports.Ports;
import java.time.Instant;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

class PauseMetricsTest {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    @Test
    void aPauseHasItsCauseAndNextAttempt() throws Exception {
        FakePort.paused("a").in(server);
        FakePort.paused("b").with("PauseCause", "no exception left the bean").in(server);

        assertThat(Scrapes.at(new Ports(server), Instant.now())).contains("backstop_port_paused{port=\"a\"} 1",
                "backstop_port_outages_total{port=\"a\"} 2",
                "backstop_port_next_attempt_timestamp_seconds{port=\"a\"} 1767323105",
                "backstop_port_pause_cause{port=\"a\",exception=\"java.sql.SQLException\"} 1",
                "backstop_port_pause_cause{port=\"b\",exception=\"none\"} 1");
    }
}
