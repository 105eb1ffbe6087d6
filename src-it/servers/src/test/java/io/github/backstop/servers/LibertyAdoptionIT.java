// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code install} takes over a Liberty that the last release has set up, by either of its routes. */
@Tag("domains")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // it may have to build that release
class LibertyAdoptionIT {
    private static final String SERVER = "liberty/usr/servers/production";
    private static final String FILE = MigratedShop.OUTPUT + "/backstop.yaml";

    private final int httpPort = FreePorts.one();
    private Installation shop;

    private MigratedShop runTheLastReleasesScript(Path temporary) throws Exception {
        MigratedShop migrated = new MigratedShop(getClass().getSimpleName(), temporary, LastRelease.zip());
        shop = migrated.shop;
        shop.installLiberty(httpPort);
        migrated.migrate(" --profile production");
        migrated.handOverTheMqsc();
        migrated.run("sh setup/production/install.sh " + MigratedShop.OUTPUT + " liberty " + SERVER);
        return migrated;
    }

    @AfterEach
    void end() throws Exception {
        killTheServer();
        shop.close();
    }

    @Test
    void aCrashedServerOfTheScriptKeepsItsStopSubscriptionAndPreparedTransaction(@TempDir Path temporary)
            throws Exception {
        MigratedShop migrated = runTheLastReleasesScript(temporary);
        ConsoleAccess console = shop.console(httpPort);
        await().ignoreExceptions().untilAsserted(() ->
                assertThat(console.run("ports")).containsPattern("PricePort +(?i)started"));
        console.run("stop PricePort");
        shop.queues().publish("prices", "7");
        shop.change(SERVER + "/server.xml", "maximumSessions=\"5\"", "maximumSessions=\"4\"");
        migrated.run("mv out old; \"$NEW\"/bin/backstop migrate cell out --profile production; "
                + "cp old/node1.server1/secrets.env " + MigratedShop.OUTPUT);

        String install = migrated.install("liberty " + SERVER);
        assertThat(migrated.run(install + " || true")).contains("Nothing was changed",
                "port OrderPort: the server has maximumSessions: 4, and the file has maximumSessions: 5");
        shop.change(FILE, "maximumSessions: 5", "maximumSessions: 4");
        assertThat(migrated.run(install + " --dry-run")).contains("Change adapter backstop (restarts the server)");
        // Not earlier, because the edit of server.xml restarts the console, which then finishes the move.
        MigratedJobs jobs = new MigratedJobs(shop, httpPort);
        migrated.killDuringAPrepare(this::killTheServer);
        Instant adoption = Instant.now();
        assertThat(migrated.run(install + " || true")).contains("cannot see whether");
        assertThat(migrated.run(install + " --change-subscription")).contains("PricePort: Stopped by OPERATOR");

        await().untilAsserted(() -> assertThat(shop.database().query("select body from payment")).containsExactly("8"));
        assertThat(shop.database().inDoubt()).isEmpty();
        assertThat(console.run("history --json --to " + adoption)).contains("PricePort");
        console.run("start PricePort");
        await().untilAsserted(() -> assertThat(shop.database().query("select body from price")).containsExactly("7"));
        jobs.finish();
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(console.run("check"))
                .contains("Passed: 0 errors and 0 warnings for 3 ports", "adapter " + Installation.RELEASE));
        assertThat(migrated.run(install)).contains("Nothing to change.").doesNotContain("Keep ");
    }

    @Test
    void aRunningServerOfTheGuideKeepsItsIdsAndItsStop() throws Exception {
        shop = new Installation(getClass().getSimpleName(), LastRelease.zip());
        shop.installLiberty(httpPort);
        shop.change("setup/production/liberty.xml", "sample/SampleBean", "sample/InvoicingBean");
        shop.run(String.join("\n", shop.installedPage("guide/production.md", "Open Liberty"))
                .replace("wlp/", "liberty/").replace("server run", "server start"));
        ConsoleAccess console = shop.console(httpPort);
        shop.queues().send("ORDERS", List.of("before"));
        await().atMost(ServerProcess.LONGEST_START).untilAsserted(() ->
                assertThat(shop.rows()).containsExactly("before"));
        await().ignoreExceptions().untilAsserted(() -> console.run("stop LP.ORDERS"));
        shop.queues().send("ORDERS", List.of("meanwhile"));

        shop.describeTheGuidesServer();
        String install = "\"$NEW\"/bin/backstop install liberty " + SERVER + " --file shop/backstop.yaml";
        assertThat(shop.run(install + " || true")).contains("Nothing was changed", "adapter backstop: the server has");
        assertThat(shop.run(install + " --overwrite || true")).contains("its own that sets OPERATOR_PASSWORD");
        shop.run("sed -i /^OPERATOR_PASSWORD=/d " + SERVER + "/server.env");
        FailedAdoption.assertGoesBack(shop, DescribedShop.FILE, shop::run, install + " --overwrite", console);
        assertThat(shop.run(install + " --overwrite")).contains("LP.ORDERS: Stopped by OPERATOR");

        assertThat(shop.file(SERVER + "/server.xml")).content().contains("id=\"backstopFactory\"")
                .doesNotContain("BACKSTOP_HOME");
        console.run("start LP.ORDERS");
        await().untilAsserted(() -> assertThat(shop.rows()).containsExactlyInAnyOrder("before", "meanwhile"));
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(console.run("check"))
                .contains("Passed: 0 errors and 0 warnings", "adapter " + Installation.RELEASE));
        assertThat(shop.run(install)).contains("Nothing to change.").doesNotContain("Keep ");
    }

    private void killTheServer() {
        shop.processesOf("liberty").forEach(ProcessHandle::destroyForcibly);
        await().until(() -> shop.processesOf("liberty").isEmpty());
    }
}
