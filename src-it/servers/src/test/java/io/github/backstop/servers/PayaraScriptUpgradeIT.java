// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.InvoicingBean;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A domain from the payara.sh of 0.9.0, with a tuned pool and a migrated application, meets this one. */
@Tag("domains")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
class PayaraScriptUpgradeIT {
    private static final String SCRIPT = "sh setup/production/payara.sh postgresql";
    private static final String POOL = "resources.jdbc-connection-pool.shop.";
    private static final List<String> TUNING = List.of(POOL + "max-pool-size=47", POOL + "property.socketTimeout=77",
            POOL + "property.applicationName=mine",
            "configs.config.server-config.transaction-service.timeout-in-seconds=300");

    private final List<String> sent = new ArrayList<>();
    private Installation shop;
    private GuidePayara payara;
    private Chat chat;

    @BeforeEach
    void install() throws Exception {
        chat = new Chat();
        shop = new Installation("PayaraScriptUpgradeIT", LastRelease.zipOf("0.9.0", "d2fd736f"));
        payara = new GuidePayara(shop);
        shop.export("BACKSTOP_WEBHOOK_URL", chat.url());
        shop.run("mv deploy/sample.jar invoices.jar; cp \"$NEW\"/deploy/sample.jar deploy");
    }

    @AfterEach
    void stop() throws Exception {
        payara.close();
        chat.close();
        shop.close();
    }

    @Test
    void theDomainStillRunsAndIsConverted() throws Exception {
        String loadSecrets = migrate();
        payara.makeTheFirstPort();
        payara.goToProduction(loadSecrets);
        String oldStart = loadSecrets + ". setup/production/settings.sh; asadmin start-domain";
        payara.run("cd out/claims; sh payara.sh; asadmin deploy apps/claims.jar");
        payara.run("asadmin set " + String.join(" ", TUNING));

        payara.upgrade(oldStart);
        bothPortsAndTheWebhookWork("upgraded");

        chooseAnUnusualDatabasePassword();
        assertThat(payara.run("! " + SCRIPT)).contains("this shell lacks: MQ_HOST");
        assertThat(payara.start(loadSecrets + SCRIPT)).containsPattern("variables: MQ_CHANNEL .*MQ_QUEUE_CLAIMS");
        bothPortsAndTheWebhookWork("converted");
        assertThat(payara.run("asadmin get '" + POOL + "*'; asadmin get 'configs.*.timeout-in-seconds'"))
                .contains(TUNING);

        payara.start("asadmin stop-domain; " + oldStart);
        bothPortsAndTheWebhookWork("with the old start script");

        shop.database().execute("alter user clerk password 'changed'");
        shop.export("DB_PASSWORD", "changed");
        payara.start(loadSecrets + SCRIPT);
        moveToAFreshServerDirectory();
        payara.run("printf '\\n%s' " + Installation.quoted(loadSecrets) + " >> payara/glassfish/config/asenv.conf");
        payara.start("asadmin start-domain");
        bothPortsAndTheWebhookWork("with a new password and without variables");
    }

    /** As docs/reference/maintenance.md says. */
    private void moveToAFreshServerDirectory() {
        payara.run("asadmin stop-domain; mkdir old; mv payara old");
        shop.install("payara");
        payara.run("rm -r \"$DOMAIN\"; cp -Rp old/" + GuidePayara.DOMAIN + " \"$DOMAIN\"");
    }

    /** The test's database asks only this user for a password. */
    private void chooseAnUnusualDatabasePassword() throws Exception {
        String password = " ü€\\n\"#<&$ ";
        shop.database().execute("create user clerk password '" + password + "'; grant all on invoice to clerk");
        shop.export("DB_USER", "clerk");
        shop.export("DB_PASSWORD", password);
    }

    /** Returns the line that loads the application's variables. */
    private String migrate() throws IOException {
        new Archive().classes("", InvoicingBean.class).text("META-INF/ibm-ejb-jar-bnd.xml", """
                <ejb-jar-bnd xmlns="http://websphere.ibm.com/xml/ns/javaee" version="1.0">
                  <message-driven name="InvoicingBean"><listener-port name="Claims"/></message-driven>
                </ejb-jar-bnd>""").write(shop.file("claims.jar"));
        shop.run("bin/backstop migrate claims.jar out --profile production");
        shop.queues().mqsc("""
                DEFINE QLOCAL(CLAIMS) LIKE(ORDERS)
                SET AUTHREC PROFILE('CLAIMS') OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(ALLMQI)""");
        return "set -a; . '" + shop.site().write("""
                MQ_HOST=localhost
                MQ_PORT=%d
                MQ_CHANNEL=ORDERS.SVRCONN
                MQ_QUEUE_MANAGER=QM1
                MQ_USER=orders
                MQ_PASSWORD=mq-secret
                MQ_QUEUE_CLAIMS=CLAIMS
                """.formatted(shop.site().mqPort()), "out/claims/secrets.env") + "'; set +a\n";
    }

    private void bothPortsAndTheWebhookWork(String step) throws Exception {
        for (String queue : List.of("ORDERS", "CLAIMS")) {
            sent.add(queue + " " + step);
            shop.queues().send(queue, List.of(queue + " " + step));
        }
        await().pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(shop.rows()).containsExactlyInAnyOrderElementsOf(sent));
        chat.awaitTest(() -> shop.console(payara.httpPort()).run("test-webhook"));
    }
}
