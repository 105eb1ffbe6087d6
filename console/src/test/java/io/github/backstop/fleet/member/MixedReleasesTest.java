// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.check.Check;
import io.github.backstop.console.pages.html.ConsoleVersion;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.platform.recovery.DataSourceChannel;
import io.github.backstop.port.management.ReleaseMXBean;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server on which an upgrade has left out one part. ComparedServersTest has the case of two servers. */
class MixedReleasesTest {
    private static final String SKIP = "POST /ports/LP.ORDERS/messages/ID:4711/skip";

    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    private TestServer server;
    private FakePort port;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        port = FakePort.full("LP.ORDERS").obeying().in(jmx);
        server = new TestServer(jmx, Journal.inDirectory(directory, jmx), directory);
        await().until(server.journal::flush);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"adapter, 0.14.0 (commit 704c80b1f), adapter 0.14.0", "adapter, 99.0.0, adapter 99.0.0",
        "jar, , data source 0.14.0 or earlier", "jar, 99.0.0, data source 99.0.0"})
    void itsMessagesAreNotTouchedButItsPortsAreShownCheckedAndStopped(String part, String release, String named)
            throws Exception {
        deploy(part, release);

        assertThat(server.send(SKIP)).startsWith("409").contains(named, "Finish the upgrade");
        assertThat(port.asked).isEmpty();
        assertThat(server.overview()).contains("LP.ORDERS");
        assertThat(new Ports(server.fleet.mbeans()).signals()).hasSize(1);
        assertThat(server.send("GET /ports/LP.ORDERS")).startsWith("200");
        assertThat(server.send("GET /fleet/servers")).contains(named.replace("adapter ", ""));
        assertThat(Check.run(server.fleet, false, Set.of()).text()).contains("MIXED_RELEASES");
        assertThat(server.send("POST /ports/LP.ORDERS/stop")).startsWith("200");
        assertThat(port.asked).singleElement().asString().startsWith("stop[");
    }

    @Test
    void otherBuildsOfTheSameReleaseAreNoMixture() throws JMException {
        String release = ConsoleVersion.text().split(" ", -1)[0] + " (commit 0123456789ab)";
        deploy("adapter", release);
        deploy("jar", release);

        assertThat(server.send(SKIP)).startsWith("200");
        assertThat(server.send("GET /fleet/servers")).doesNotContain("data source");
    }

    /** @param release null for a jar that does not name it */
    private void deploy(String part, String release) throws JMException {
        if (part.equals("adapter")) {
            ReleaseMXBean adapter = FakePort.of(ReleaseMXBean.class, Map.of("Adapter", release, "Client", "none"));
            jmx.registerMBean(new StandardMBean(adapter, ReleaseMXBean.class, true),
                    new ObjectName("io.github.backstop:type=Release,id=1"));
        } else {
            jmx.registerMBean(new StandardMBean(() -> { }, Runnable.class), new ObjectName(DataSourceChannel.NAME
                    + ",id=1" + (release == null ? "" : ",release=" + ObjectName.quote(release))));
        }
    }
}
