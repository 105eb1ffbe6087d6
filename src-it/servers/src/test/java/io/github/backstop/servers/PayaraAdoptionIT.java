// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code install} takes over a domain that the last release has set up, by either of its routes. */
@Tag("domains")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // it may have to build that release
class PayaraAdoptionIT {

    @Test
    void aNewBeansDomainKeepsItsNamesItsTuningAndItsStop() throws Exception {
        try (Chat chat = new Chat();
                Installation shop = new Installation("PayaraAdoptionIT-bean", LastRelease.zip());
                GuidePayara payara = new GuidePayara(shop)) {
            shop.export("BACKSTOP_WEBHOOK_URL", chat.url());
            shop.run("mv deploy/sample.jar invoices.jar; cp \"$NEW\"/deploy/sample.jar deploy");
            payara.makeTheFirstPort();
            payara.start("sh setup/production/payara.sh postgresql");
            payara.run("asadmin set " + GuidePayara.PORT + "maximumRetries= " + GuidePayara.PORT + "keepOrder=false "
                    + "resources.jdbc-connection-pool.shop.max-pool-size=47; asadmin deploy invoices.jar");
            ConsoleAccess console = shop.console(payara.httpPort());
            console.run("stop LP.ORDERS");
            shop.queues().send("ORDERS", List.of("waiting"));
            describeTheNewBean(shop);
            String before = payara.domainXml();
            String names = names(payara);
            Instant adoption = Instant.now();

            String install = "\"$NEW\"/bin/backstop install payara";
            assertThat(payara.run("! " + install)).contains("the server has poolSize: 47", "Nothing was changed")
                    .doesNotContain("-secret");
            assertThat(payara.domainXml()).isEqualTo(before);
            shop.change("backstop.yaml", "    name: shop", "    poolSize: 47\n    name: shop");
            // as after an upgrade by an earlier manual, which replaced only the unpacked files
            shop.run("for copy in \"$DOMAIN\"/applications/__internal/backstop*/*.[rw]ar; do "
                    + "cp invoices.jar \"$copy\"; done");
            FailedAdoption.assertGoesBack(shop, "backstop.yaml", payara::run, install + " --overwrite", console);
            assertThat(payara.run(install + " --overwrite")).contains("LP.ORDERS: Stopped by OPERATOR");

            assertThat(names(payara)).isEqualTo(names);
            assertThat(payara.domainXml()).contains("max-pool-size=\"47\"").doesNotContain("-secret", "${ENV");
            assertThat(console.run("history --json --to " + adoption)).contains("LP.ORDERS");
            console.run("start LP.ORDERS");
            await().untilAsserted(() -> assertThat(shop.rows()).containsExactly("waiting"));
            chat.awaitTest(() -> console.run("test-webhook"));
            assertUpgraded(payara, console, install);
        }
    }

    private static void describeTheNewBean(Installation shop) throws Exception {
        shop.run("cp \"$NEW\"/setup/example/backstop.yaml .; umask 077; for name in MQ_PASSWORD MQ_STORE_PASSWORD "
                + "DB_PASSWORD OPERATOR_PASSWORD BACKSTOP_WEBHOOK_URL; do "
                + "echo \"$name='${!name}'\"; done > secrets.env");
        shop.change("backstop.yaml", "(1414)", "(" + shop.site().mqPort() + ")");
        shop.change("backstop.yaml", "5432", String.valueOf(shop.database().port()));
        shop.change("backstop.yaml", "databaseName: shop", "databaseName: postgres");
        shop.change("backstop.yaml", "drivers/", "deploy/");
        shop.change("backstop.yaml", "sample.jar", "invoices.jar");
    }

    @Test
    void aMigratedDomainThatHasCrashedKeepsItsSubscriptionAndItsPreparedTransaction(@TempDir Path temporary)
            throws Exception {
        try (MigratedShop migrated = new MigratedShop("PayaraAdoptionIT-cell", temporary, LastRelease.zip());
                GuidePayara payara = new GuidePayara(migrated.shop)) {
            Installation shop = migrated.shop;
            payara.startANewDomain();
            migrated.migrate(" --profile production");
            migrated.handOverTheMqsc();
            payara.start("sh setup/production/install.sh " + MigratedShop.OUTPUT + " payara");
            ConsoleAccess console = shop.console(payara.httpPort());
            await().untilAsserted(() -> assertThat(console.run("ports")).containsPattern("PricePort +(?i)started"));
            console.run("stop PricePort");
            shop.queues().publish("prices", "7");
            MigratedJobs jobs = new MigratedJobs(shop, payara.httpPort());
            migrated.run("mv out old; \"$NEW\"/bin/backstop migrate cell out --profile production; "
                    + "cp old/node1.server1/secrets.env " + MigratedShop.OUTPUT);
            String names = names(payara);
            Instant adoption = Instant.now();

            String install = migrated.install("payara");
            assertThat(migrated.run(install + " --dry-run")).contains("Change adapter backstop (restarts the server)");
            migrated.killDuringAPrepare(() -> {
                payara.kill();
                await().until(() -> shop.processesOf("payara").isEmpty());
            });
            assertThat(migrated.run(install + " --change-subscription")).contains("PricePort: Stopped by OPERATOR");

            await().untilAsserted(() ->
                    assertThat(shop.database().query("select body from payment")).containsExactly("8"));
            assertThat(shop.database().inDoubt()).isEmpty();
            assertThat(names(payara)).isEqualTo(names);
            assertThat(console.run("history --json --to " + adoption)).contains("PricePort");
            console.run("start PricePort");
            await().untilAsserted(() ->
                    assertThat(shop.database().query("select body from price")).containsExactly("7"));
            jobs.finish();
            assertUpgraded(payara, console, install);
        }
    }

    /** Returns the node id, and the names of the pools, the aliases and the applications. */
    private static String names(GuidePayara payara) {
        return payara.nodeId() + payara.run("for list in jdbc-connection-pools connector-connection-pools "
                + "password-aliases applications; do asadmin --terse list-$list; done | cut -d' ' -f1 | sort");
    }

    private static void assertUpgraded(GuidePayara payara, ConsoleAccess console, String install) {
        await().pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(console.run("check"))
                .contains("Passed: 0 errors and 0 warnings", "adapter " + Installation.RELEASE));
        assertThat(payara.run(install)).contains("Nothing to change.").doesNotContain("Keep ");
    }
}
