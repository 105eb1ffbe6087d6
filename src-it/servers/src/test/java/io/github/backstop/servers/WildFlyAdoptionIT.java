// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code install} takes over a WildFly that the last release has set up, by either of its routes. */
@Tag("domains")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // it may have to build that release
class WildFlyAdoptionIT {
    private static final Pattern RECOVERY_NAMES = Pattern.compile(
            "node-identifier=\"[^\"]+|generated.node.id\" value=\"[^\"]+|pool-name=\"[^\"]+");

    private final int offset = WildFly.freeOffset();
    private final String ports = " -Djboss.socket.binding.port-offset=" + offset;
    private Installation shop;

    @AfterEach
    void end() throws Exception {
        killTheServer();
        shop.close();
    }

    @Test
    void aCrashedServerOfTheScriptKeepsItsStopSubscriptionAndPreparedTransaction(@TempDir Path temporary)
            throws Exception {
        MigratedShop migrated = new MigratedShop(getClass().getSimpleName(), temporary, LastRelease.zip());
        shop = migrated.shop;
        shop.installWildFly(9990 + offset);
        migrated.migrate(" --profile production");
        migrated.handOverTheMqsc();
        migrated.run("sh setup/production/install.sh " + MigratedShop.OUTPUT + " wildfly" + ports);
        await().ignoreExceptions().untilAsserted(() ->
                assertThat(console().run("ports")).containsPattern("PricePort +(?i)started"));
        console().run("stop PricePort");
        shop.queues().publish("prices", "7");
        MigratedJobs jobs = new MigratedJobs(shop, 8080 + offset);
        List<String> names = recoveryNames();

        migrated.run("mv out old; \"$NEW\"/bin/backstop migrate cell out --profile production; "
                + "cp old/node1.server1/secrets.env " + MigratedShop.OUTPUT);
        assertThat(migrated.run(migrated.install("wildfly --dry-run")))
                .contains("Change adapter backstop (restarts the server)");
        Instant adoption = Instant.now();
        migrated.killDuringAPrepare(this::killTheServer);
        String install = migrated.install("wildfly --change-subscription");
        assertThat(migrated.run(install + " || true")).contains("cannot see its start options");
        assertThat(migrated.run(install + " --" + ports)).contains("PricePort: Stopped by OPERATOR");

        assertThat(recoveryNames()).isEqualTo(names);
        assertThat(console().run("history --json --to " + adoption)).contains("PricePort");
        console().run("start PricePort");
        await().untilAsserted(() -> assertThat(shop.database().query("select body from price")).containsExactly("7"));
        await().atMost(ServerProcess.LONGEST_START).untilAsserted(() ->
                assertThat(shop.database().query("select body from payment")).containsExactly("8"));
        assertThat(shop.database().inDoubt()).isEmpty();
        jobs.finish();
        awaitACleanCheck();
        assertThat(migrated.run(migrated.install("wildfly"))).contains("Nothing to change.").doesNotContain("Keep ");
    }

    @Test
    void aRunningServerOfTheGuideKeepsItsNodeIdPoolsAndStop() throws Exception {
        shop = new Installation(getClass().getSimpleName(), LastRelease.zip());
        shop.installWildFly(9990 + offset);
        shop.run(shop.installedPage("guide/first-port.md", "WildFly").get(0));
        // The first command removes the first port, which this server never had.
        List<String> steps = shop.installedPage("guide/production.md", "WildFly");
        shop.shell(steps.get(1) + "\n" + steps.get(2) + ports).start().awaitOutput("WFLYSRV0025");
        steps.stream().skip(3).forEach(shop::run);
        shop.queues().send("ORDERS", List.of("before"));
        await().untilAsserted(() -> assertThat(shop.rows()).containsExactly("before"));
        console().run("stop LP.ORDERS");
        shop.queues().send("ORDERS", List.of("meanwhile"));
        List<String> names = recoveryNames();

        describeTheServer();
        String install = "\"$NEW\"/bin/backstop install wildfly --file shop/backstop.yaml";
        assertThat(shop.run(install + " || true")).contains("Nothing was changed", "adapter backstop: the server has");
        assertThat(shop.run(install + " --overwrite -- -Djboss.tx.node.id=other || true")).contains("node id shop-1");
        Instant adoption = Instant.now();
        FailedAdoption.assertGoesBack(shop, DescribedShop.FILE, shop::run, install + " --overwrite", console());
        assertThat(shop.run(install + " --overwrite")).contains("LP.ORDERS: Stopped by OPERATOR");

        assertThat(recoveryNames()).isEqualTo(names);
        assertThat(shop.file("wildfly/standalone/log/server.log")).content()
                .containsPattern("(?s)node.id = shop-1.*node.id = shop-1");
        assertThat(console().run("history --json --to " + adoption)).contains("LP.ORDERS");
        console().run("start LP.ORDERS");
        await().untilAsserted(() -> assertThat(shop.rows()).containsExactlyInAnyOrder("before", "meanwhile"));
        shop.change("shop/backstop.yaml", "keepOrder: false", "keepOrder: false\n    maximumSessions: 2");
        assertThat(shop.run(install)).contains("Applying the settings of LP.ORDERS").doesNotContain("Keep ");
        awaitACleanCheck();
    }

    private void describeTheServer() throws IOException {
        shop.describeTheGuidesServer();
        shop.change(DescribedShop.FILE, "\nports:",
                "\ndestinations:\n  jms/orders:\n    baseQueueName: ORDERS\nports:");
    }

    private List<String> recoveryNames() throws IOException {
        String xml = Files.readString(shop.file("wildfly/standalone/configuration/standalone-full.xml"));
        return RECOVERY_NAMES.matcher(xml).results().map(MatchResult::group).sorted().toList();
    }

    private void awaitACleanCheck() {
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(console().run("check"))
                .contains("Passed: 0 errors and 0 warnings", "adapter " + Installation.RELEASE));
    }

    private ConsoleAccess console() {
        return shop.console(8080 + offset);
    }

    private void killTheServer() {
        shop.processesOf("wildfly").forEach(ProcessHandle::destroyForcibly);
        await().until(() -> shop.processesOf("wildfly").isEmpty());
    }
}
