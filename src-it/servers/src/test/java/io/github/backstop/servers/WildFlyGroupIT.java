// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server group, set up and operated with the manual's commands. One test, because its starts take minutes. */
@Tag("domains")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
class WildFlyGroupIT extends ManagedDomain {

    @Test
    void twoServersBookEachMessageOnceThroughACrashRestartsAndARedeployment() throws Exception {
        try (ServerProcess domain = startDomain()) {
            try {
                domain.awaitOutput("WFLYSRV0025");
                guide().stream().skip(3).forEach(shop::run);
                awaitBoth();
                passTheCheck();
                runUnderTraffic(domain);
                upgradeAndShareANodeId();
                shop.proveUpgrade(httpPorts.get(0), NAMES.size());
                shop.assertNewDataSource(servers(domain));
                assertThat(ListeningSockets.of(domain.process().descendants().toList()))
                        .allMatch(ListeningSockets::isLoopback, "loopback");
                leaveInOrder();
            } finally {
                domain.kill(); // ending its last process would end only one server
                await().until(domain::hasEnded);
            }
        }
    }

    /** With the node id that the guide gives a single server, which the set-up must override. */
    private ServerProcess startDomain() throws IOException {
        int management = FreePorts.one();
        shop.installWildFly(management);
        Path host = shop.file("wildfly/domain/configuration/host.xml");
        Files.writeString(host, Files.readString(host).replaceFirst("(?s)<servers>.*</servers>", ""));
        for (int i = 0; i < NAMES.size(); i++) {
            int offset = WildFly.freeOffset();
            httpPorts.add(8080 + offset);
            String server = NAMES.get(i) + ":add(group=shop, socket-binding-port-offset=";
            shop.change("setup/domain/wildfly.cli", server + (13 + i) + "000", server + offset);
        }
        return shop.shell("domain.sh -Djboss.tx.node.id=shop-1 -Djboss.management.http.port=" + management
                + " -DRecoveryEnvironmentBean.periodicRecoveryPeriod=5"
                + " -DRecoveryEnvironmentBean.recoveryBackoffPeriod=1").start();
    }

    private void runUnderTraffic(ServerProcess domain) throws Exception {
        try (DomainTraffic traffic = new DomainTraffic(shop)) {
            traffic.awaitProgress();
            String killed = NAMES.get(traffic.killAfterPrepare(servers(domain)));
            cli("/host=primary/server-config=" + killed + ":start(blocking=true)");
            await().until(() -> shop.rows().contains("interrupted"));
            changeSettingsAndRestartInTurn();
            cli("deploy --force deploy/sample.jar");
            awaitBoth();
            traffic.awaitProgress();
            traffic.assertAllBookedOnce();
        }
        shop.queues().take("ORDERS", "bad");
    }

    private void changeSettingsAndRestartInTurn() throws Exception {
        cli("/profile=shop/subsystem=resource-adapters/resource-adapter=backstop/admin-objects=OrderPort"
                + "/config-properties=maximumSessions:write-attribute(name=value,value=2)");
        shop.page(DOMAINS, "Change a setting on WildFly").subList(0, 2).forEach(shop::run);
        awaitBoth();
        assertThat(shop.console(httpPorts.get(0)).run("check --fleet --accept RELOAD_REQUIRED"))
                .contains("NOTE SETTINGS_DIFFER", "retryFor is 1800 on primary:shop-1");

        failTheCheck("RELOAD_REQUIRED").forEach(shop::run);

        awaitBoth();
        assertThat(passTheCheck()).doesNotContain("SETTINGS_DIFFER");
    }

    /** The upgrade's restart puts the inherited node id in force. */
    private void upgradeAndShareANodeId() throws Exception {
        cli("/server-group=shop/system-property=jboss.tx.node.id:remove");
        shop.replaceTheFiles();
        shop.page(Installation.UPGRADING, "A WildFly server group").forEach(shop::run);
        awaitBoth();

        List<String> fixes = failTheCheck("SHARED_NODE_ID");

        assertThat(fixes).hasSize(2);
        shop.run(fixes.get(1));
        awaitBoth();
    }

    private void leaveInOrder() {
        cli("/host=primary/server-config=shop-2:stop(blocking=true)");

        ConsoleAccess console = shop.console(httpPorts.get(0));
        await().untilAsserted(() -> assertThat(console.run("servers")).containsPattern("shop-2.* LEFT "));
    }

    private void cli(String command) {
        shop.run("jboss-cli.sh --connect '" + command + "'");
    }

    private static List<ProcessHandle> servers(ServerProcess domain) {
        return NAMES.stream().map(name -> domain.process().descendants()
                .filter(one -> one.info().commandLine().orElse("").contains("[Server:" + name + "]")).findFirst()
                .orElseThrow()).toList();
    }
}
