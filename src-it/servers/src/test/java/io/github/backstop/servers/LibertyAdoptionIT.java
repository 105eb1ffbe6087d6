// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code install} takes over a Liberty that the last release's script has set up, and that has crashed. */
@Tag("domains")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // it may have to build that release
class LibertyAdoptionIT {
    private static final String SERVER = "liberty/usr/servers/production";
    private static final String FILE = MigratedShop.OUTPUT + "/backstop.yaml";

    private final int httpPort = FreePorts.one();
    private MigratedShop migrated;
    private Installation shop;

    @BeforeEach
    void installTheLastRelease(@TempDir Path temporary) throws Exception {
        migrated = new MigratedShop(getClass().getSimpleName(), temporary, LastRelease.zip());
        shop = migrated.shop;
        shop.installLiberty(httpPort);
        migrated.migrate(" --profile production");
        migrated.handOverTheMqsc();
        migrated.run("sh setup/production/install.sh " + MigratedShop.OUTPUT + " liberty " + SERVER);
    }

    @AfterEach
    void end() throws Exception {
        killTheServer();
        migrated.close();
    }

    @Test
    void theStopsTheJournalTheSubscriptionAndAPreparedTransactionStay() throws Exception {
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
        migrated.killDuringAPrepare(this::killTheServer);
        assertThat(migrated.run(install + " || true")).contains("cannot see whether");
        assertThat(migrated.run(install + " --change-subscription")).contains("PricePort: Stopped by OPERATOR");

        await().untilAsserted(() -> assertThat(shop.database().query("select body from payment")).containsExactly("8"));
        assertThat(shop.database().inDoubt()).isEmpty();
        assertThat(console.run("journal")).contains("PricePort", "stop");
        console.run("start PricePort");
        await().untilAsserted(() -> assertThat(shop.database().query("select body from price")).containsExactly("7"));
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(console.run("check"))
                .contains("Passed: 0 errors and 0 warnings for 3 ports", "adapter " + Installation.RELEASE));
        assertThat(migrated.run(install)).contains("Nothing to change.").doesNotContain("Keep ");
    }

    private void killTheServer() {
        shop.processesOf("liberty").forEach(ProcessHandle::destroyForcibly);
        await().until(() -> shop.processesOf("liberty").isEmpty());
    }
}
