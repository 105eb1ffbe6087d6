// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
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

/** A deployment group, set up and operated with the manual's commands. One test, because its starts take minutes. */
@Tag("domains")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
class PayaraGroupIT extends ManagedDomain {

    private static final String TRANSACTIONS = "configs.config.shop-config.transaction-service.";

    @Test
    void twoInstancesBookEachMessageOnceThroughACrashRestartsAndAnUpgrade() throws Exception {
        // Instances detach themselves from the process that starts them.
        Thread atExit = new Thread(this::killInstances);
        Runtime.getRuntime().addShutdownHook(atExit);
        ServerProcess administration = startDomain();
        try (administration) {
            for (String command : guide().subList(0, 2)) {
                assertThat(shop.run(command)).doesNotContain("failed.");
            }
            awaitBoth();
            assertThat(ListeningSockets.of(instances())).allMatch(ListeningSockets::isLoopback, "loopback");
            passTheCheck();
            try (DomainTraffic traffic = new DomainTraffic(shop)) {
                traffic.awaitProgress();
                breakAndFixTheSetUp();
                changeASetting();
                shop.run("asadmin start-instance " + NAMES.get(traffic.killAfterPrepare(instances())));
                await().until(() -> shop.rows().contains("interrupted"));
                awaitBoth();
                shop.run("asadmin deploy --force=true --target shop deploy/sample.jar");
                upgrade(traffic);
                traffic.assertAllBookedOnce();
            }
            assertThat(shop.database().query("select body from invoice where seconds_left not between 1 and 120"))
                    .isEmpty();
            shop.proveUpgrade(httpPorts.get(0), NAMES.size());
            shop.assertNewDataSource(instances());
        } finally {
            killInstances();
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }

    private ServerProcess startDomain() throws IOException {
        Path home = shop.install("payara");
        shop.change("payara/glassfish/domains/domain1/config/domain.xml", "<jms-service ",
                "<jms-service start-args='-Dimq.hostname=127.0.0.1' ");
        // For "localhost", the built-in broker's proxy listens on every address.
        shop.change("payara/glassfish/domains/domain1/config/domain.xml", "_JMS_host\" host=\"localhost\"",
                "_JMS_host\" host=\"127.0.0.1\"");
        for (int i = 0; i < NAMES.size(); i++) {
            int base = FreePorts.offset(80, 9, 37, 38, 39, 48, 66, 76, 81, 86);
            httpPorts.add(base + 80);
            shop.change("setup/domain/payara.asadmin", (21 + i) + "000 " + NAMES.get(i), base + " " + NAMES.get(i));
        }
        shop.run("env | grep -E '^(MQ_|DB_|BACKSTOP_H)' > server.env");
        Payara payara = new Payara();
        ServerProcess server = payara.launch(shop.site(), home.resolve("bin/asadmin"),
                home.resolve("glassfish/domains"));
        shop.set("AS_ADMIN_HOST", "127.0.0.1");
        shop.set("AS_ADMIN_PORT", payara.adminPort());
        shop.set("BACKSTOP_URL", "http://127.0.0.1:" + httpPorts.get(0) + "/backstop");
        return server;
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
        shop.console(httpPorts.get(0)).run("apply LP.ORDERS --server shop-1");
        awaitBoth();
        assertThat(passTheCheck()).contains("NOTE SETTINGS_DIFFER", "retryFor is 1800 on shop-1");

        assertThat(shop.run(steps.get(1))).contains("shop-2: Applied retryFor=1800", "shop-1: There is no saved");

        awaitBoth();
        assertThat(passTheCheck()).doesNotContain("SETTINGS_DIFFER", "SETTINGS_PENDING");
    }

    /** It ends by restarting the instances in turn. */
    private void upgrade(DomainTraffic traffic) throws Exception {
        shop.page(Installation.UPGRADING, "Replace the files").forEach(shop::run);
        for (String command : shop.page(Installation.UPGRADING, "Payara Server and deployment groups")) {
            shop.run(command);
            if (command.matches("asadmin (enable|restart-instance) .*")) {
                awaitBoth();
                traffic.awaitProgress();
            }
        }
    }

    private List<ProcessHandle> instances() {
        return NAMES.stream().map(name -> shop.file("payara/glassfish/nodes/localhost-domain1/" + name + "/config/pid"))
                .filter(Files::exists).map(file -> Long.parseLong(contentOf(file.toFile()).strip()))
                .flatMap(id -> ProcessHandle.of(id).stream()).toList();
    }

    private void killInstances() {
        instances().forEach(ProcessHandle::destroyForcibly);
    }
}
