// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.network.Relay;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A deployment group, set up and operated with the manual's commands. One test, because its starts take minutes. */
@Tag("domains")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
class PayaraGroupIT extends PayaraDomain {

    private static final String TRANSACTIONS = "configs.config.shop-config.transaction-service.";

    @Test
    void twoInstancesBookEachMessageOnceThroughACrashRestartsAndAnUpgrade() throws Exception {
        Relay toQueueManager = shop.relayToQueueManager();
        shop.run("env | grep -E '^(MQ_|DB_|BACKSTOP_H)' > server.env");
        ServerProcess administration = startDomain();
        try (toQueueManager; administration) {
            for (String command : guide().subList(0, 3)) {
                assertThat(shop.run(command)).doesNotContain("failed.");
            }
            awaitBoth();
            assertThat(ListeningSockets.of(instances())).allMatch(ListeningSockets::isLoopback, "loopback");
            passTheCheck();
            try (DomainTraffic traffic = new DomainTraffic(shop)) {
                traffic.awaitProgress();
                breakAndFixTheSetUp();
                changeASetting();
                shop.run("asadmin deploy --force=true --target shop deploy/sample.jar");
                awaitBoth();
                upgradeWhileRecoveryWaits(traffic, toQueueManager);
                traffic.assertAllBookedOnce();
            }
            assertThat(shop.database().query("select body from invoice where seconds_left not between 1 and 120"))
                    .isEmpty();
            shop.proveUpgrade(httpPorts.get(0), NAMES.size());
            shop.assertNewDataSource(instances());
        }
    }

    private void breakAndFixTheSetUp() throws InterruptedException {
        shop.run("asadmin delete-resource-ref --target shop-1 jms/backstop");
        shop.run("asadmin set servers.server.shop-2.resource-ref.jms/backstop.enabled=false " + TRANSACTIONS
                + "automatic-recovery=false " + TRANSACTIONS + "timeout-in-seconds=0");

        List<String> fixes = failTheCheck("NO_RECOVERY_POOL", "CRASH_RECOVERY_OFF", "TRANSACTION_TIMEOUT");

        assertThat(fixes).hasSize(4);
        fixes.forEach(shop::run);
        passTheCheck();
    }

    private void changeASetting() throws Exception {
        List<String> steps = shop.page(DOMAINS, "Change a setting on Payara");
        shop.run(steps.get(0));
        assertThat(passTheCheck()).contains("NOTE SETTINGS_PENDING", "retryFor=1800 in place of 900");
        ConsoleAccess console = shop.console(httpPorts.get(0));
        console.run("apply LP.ORDERS --server "
                + Pattern.compile("shop-1@\\S+").matcher(console.run("servers")).results().toList().get(0).group());
        awaitBoth();
        assertThat(passTheCheck()).contains("NOTE SETTINGS_DIFFER", "retryFor is 1800 on shop-1");

        assertThat(shop.run(steps.get(1))).containsPattern("shop-2@\\S+: Applied retryFor=1800")
                .containsPattern("shop-1@\\S+: There is no saved");

        awaitBoth();
        assertThat(passTheCheck()).doesNotContain("SETTINGS_DIFFER", "SETTINGS_PENDING");
    }

    private void upgradeWhileRecoveryWaits(DomainTraffic traffic, Relay toQueueManager) throws Exception {
        int killed = traffic.killAfterPrepare(instances());
        toQueueManager.refuse(true);
        shop.run("asadmin start-instance " + NAMES.get(killed));
        awaitWaitingRecovery(killed);

        shop.replaceTheFiles();
        shop.page(Installation.UPGRADING, "A Payara deployment group").forEach(shop::run);
        awaitWaitingRecovery(killed);
        toQueueManager.refuse(false);

        await().until(() -> shop.rows().contains("interrupted"));
        awaitBoth();
        traffic.awaitProgress();
        for (String name : NAMES) {
            assertThat(shop.file("payara/glassfish/nodes/localhost-domain1/" + name + "/applications/backstop"))
                    .isDirectoryNotContaining("glob:**/earlier");
        }
    }

    private void awaitWaitingRecovery(int instance) {
        ConsoleAccess console = shop.console(httpPorts.get(instance));
        await().atMost(ServerProcess.LONGEST_START).pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .untilAsserted(() -> assertThat(console.get("metrics").body())
                        .contains("backstop_recovery_waiting{resource=\"queue manager"));
    }
}
