// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.check.Check;
import io.github.backstop.console.pages.html.ConsoleVersion;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.port.check.CheckMXBean;
import io.github.backstop.port.check.NodeId;
import io.github.backstop.port.check.ServerReport;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.management.OpenSetting;
import io.github.backstop.port.management.ReleaseMXBean;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What the list of servers and the check say about two servers that share a journal. */
@Tag("console")
class ComparedServersTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();
    private static final String PORT = "LP.ORDERS";
    private static final String CHECK = "io.github.backstop:type=Check,name=\"LP.ORDERS\"";

    @TempDir
    private Path directory;
    private TestServer one;
    private TestServer two;

    @BeforeEach
    void startBoth() {
        one = TestServer.start("one", POSTGRES, directory);
        two = TestServer.start("two", POSTGRES, directory);
    }

    @AfterEach
    void stopBoth() {
        one.close();
        two.close();
    }

    @Test
    void eachServersReleasesAreNamedAndAMixIsNoted() throws Exception {
        String release = ConsoleVersion.text();
        startAdapter(one, release, "10.0.0.0");
        startAdapter(two, release, "10.0.0.0");
        await().untilAsserted(() -> assertThat(check()).doesNotContain("MIXED_RELEASES")
                .contains("two: adapter " + release + "; console " + release + "; IBM's client 10.0.0.0"));

        startAdapter(two, "9.9.9 <b>", "9.4.5.0");

        await().untilAsserted(() -> assertThat(check()).contains("NOTE MIXED_RELEASES, Backstop", "9.9.9 <b> on two",
                "NOTE MIXED_RELEASES, IBM's client", "9.4.5.0 on two, 10.0.0.0 on one and two"));
        assertThat(one.send("GET /fleet/servers")).contains("\"client\":\"9.4.5.0, 10.0.0.0\"");
        assertThat(one.overview()).contains("9.9.9 &lt;b&gt;");
    }

    @Test
    void aConsoleDoesNotWorkOnThePortsOfAnotherServerUntilThatIsUpgraded() throws Exception {
        FakePort port = FakePort.full(PORT).in(two.jmx);
        String skip = "POST /ports/" + PORT + "/messages/ID:4711/skip";
        startAdapter(two, "0.14.0 (commit 704c80b1f)", "10.0.0.0");
        await().until(() -> one.fleet.portsElsewhere().contains(PORT) && check().contains("0.14.0"));

        assertThat(one.send(skip)).startsWith("409").contains("server two", "adapter 0.14.0", "Finish the upgrade");
        assertThat(port.asked).isEmpty();

        two.jmx.unregisterMBean(new ObjectName("io.github.backstop:type=Release,id=10.0.0.0"));
        startAdapter(two, ConsoleVersion.text(), "10.0.0.0");
        await().untilAsserted(() -> assertThat(one.send(skip)).startsWith("200"));
    }

    @Test
    void aSharedNodeIdIsAnErrorAndDifferentFailureSettingsAreANote() throws Exception {
        register(one, CHECK, CheckMXBean.class, Map.of("AdapterId", "1", "checkPort", new String[0][],
                "checkServer", new ServerReport(Optional.of(new NodeId("shop", Remedy.of("fix one"))), List.of())
                        .toRows(),
                "channelUse", new String[0]));
        register(two, CHECK, CheckMXBean.class, Map.of("AdapterId", "2", "checkPort", new String[0][],
                "checkServer", new ServerReport(Optional.of(new NodeId("shop", Remedy.of("fix two"))), List.of())
                        .toRows(),
                "channelUse", new String[0]));
        deploy(one, "900", "1");
        deploy(two, "60", "5");
        await().until(() -> one.fleet.servers(PORT).size() == 2);

        assertThat(check()).contains("ERROR SHARED_NODE_ID, server (on one)", "Fix: fix one", "Fix: fix two",
                "NOTE SETTINGS_DIFFER", "retryFor is 60 on two, 900 on one", "Failed: 2 errors")
                .doesNotContain("maximumSessions", "NO_ANSWER");
    }

    private String check() {
        return Check.run(one.fleet, true, Set.of()).text();
    }

    private static void deploy(TestServer server, String retryFor, String sessions) throws Exception {
        server.deploy(PORT, 0).with("SettingsInForce",
                List.of(setting("retryFor", retryFor), setting("maximumSessions", sessions)));
    }

    private static OpenSetting setting(String name, String value) {
        return new OpenSetting(name, value, "admin object", "", "");
    }

    private static void startAdapter(TestServer server, String release, String client) throws JMException {
        register(server, "io.github.backstop:type=Release,id=" + client, ReleaseMXBean.class,
                Map.of("Adapter", release, "Client", client));
    }

    private static <T> void register(TestServer server, String name, Class<T> type, Map<String, Object> answers)
            throws JMException {
        server.jmx.registerMBean(new StandardMBean(FakePort.of(type, answers), type, true), new ObjectName(name));
    }
}
