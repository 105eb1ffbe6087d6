// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ProductionPayara.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Payara recovers only the branches that have its node id, which has the host's name and the port of a running ORB. */
class PayaraNodeIdIT extends PayaraRecoveryContract {
    private static final String NAME_AWAITED = "BSTP0451E";

    /** Backstop does not see the scan of a driver's own data source, so the id must be right before the first scan. */
    @Test
    void theOrbRanOnlyBeforeTheCrash() throws Exception {
        useTheDriversOwnDataSource();
        install(Kind.SERVER);
        server.startOrb();
        traffic.killAtCommit(server);

        server.start().awaitOutput("startup time");

        traffic.assertExactLedger();
        assertThat(server.process().output()).containsOnlyOnce("BSTP0452I");
    }

    @Test
    void theOrbStartsWhileRecoveryWaits() throws Exception {
        addAPoolOfTheWrapper();
        install(Kind.SERVER);
        traffic.killAtCommit(server);
        traffic.toAudit.refuse(true);

        server.start().awaitOutput(PaymentTraffic.DATABASE_AWAITED).awaitOutput("startup time");
        server.startOrb();
        traffic.toAudit.refuse(false);

        traffic.assertExactLedger();
        builtInPoolsCauseNoWaitAfterAnIdleKill();
    }

    private void builtInPoolsCauseNoWaitAfterAnIdleKill() throws Exception {
        traffic.killWhenIdle(server);
        shop.change("payara/glassfish/domains/domain1/config/domain.xml",
                "xa-servername\" value=\"" + Payara.NODE_ID, "xa-servername\" value=\"new-host");
        server.start().awaitOutput("startup time");
        assertGoesOnAs("new-host");
    }

    @Test
    void anotherHostWaitsAfterAKillInACommitButNotAfterAnIdleKill() throws Exception {
        try (Chat chat = new Chat()) {
            installMicroAs("first-host", chat);
            traffic.killWhenIdle(server);
            PayaraMicro.awaitStart(startAs("old-host"));
            assertGoesOnAs("old-host");
            assertThat(server.console().attempt("check").out()).contains("Passed:");

            killInACommitAndChangeTheName();

            assertThat(server.process().output()).contains("a prepared branch has the old id");
            awaitLastWord(chat, "recovery_waiting", "xa-servername=old-host", "still runs, delete");
            awaitLastWord(chat, "stalled", "xa-servername=old-host", "still runs, delete");
            recoverUnderTheOldName();
            awaitLastWord(chat, "recovery_waiting", "resolved: ");
            assertThat(chat.about("recovery_waiting")).noneMatch(text -> text.contains("was given up"));
        }
    }

    @Test
    void aDriversOwnDataSourceAlwaysNeedsTheOldName() throws Exception {
        try (Chat chat = new Chat()) {
            useTheDriversOwnDataSource();
            installMicroAs("old-host", chat);
            killInACommitAndChangeTheName();
            recoverUnderTheOldName();

            traffic.killWhenIdle(server);

            assertThat(startAs("new-host").awaitOutput(NAME_AWAITED).output()).contains("of pool shop or audit");
            server.console();
            awaitLastWord(chat, "recovery_waiting", "firing: ");
            Files.delete(nodeIdFile());
            traffic.assertExactLedger();
            awaitLastWord(chat, "recovery_waiting", "resolved: ", "prepared branches may remain");
        }
    }

    private static void awaitLastWord(Chat chat, String event, String... words) {
        await().atMost(Duration.ofMinutes(8))
                .untilAsserted(() -> assertThat(chat.about(event)).last().asString().contains(words));
    }

    /** The relocated classes in PostgreSQL's jar must know that name too. Nothing uses the pool. */
    private void addAPoolOfTheWrapper() throws IOException {
        Files.writeString(shop.file("setup/production/postgresql.asadmin"), """
                create-jdbc-connection-pool --restype javax.sql.XADataSource --property uniqueName=spare \
                --datasourceclassname io.github.backstop.jdbc.CompletingXADataSource spare
                create-jdbc-resource --connectionpoolid spare jdbc/spare
                """, StandardOpenOption.APPEND);
    }

    private void installMicroAs(String name, Chat chat) throws Exception {
        shop.export("BACKSTOP_WEBHOOK_URL", chat.url());
        Files.writeString(shop.file("setup/production/preboot.asadmin"),
                "set configs.config.server-config.transaction-service.property.xa-servername=${ENV=XA_NAME}\n",
                StandardOpenOption.APPEND);
        shop.change("setup/production/micro.args", "-jar", "-Dbackstop.webhook.afterSeconds=5\n-jar");
        shop.set("XA_NAME", name);
        install(Kind.MICRO_7);
    }

    private void killInACommitAndChangeTheName() throws Exception {
        traffic.killAtCommit(server);
        assertThat(startAs("new-host").awaitOutput(NAME_AWAITED).output()).contains("xa-servername=old-host");
    }

    private void recoverUnderTheOldName() throws Exception {
        server.stop();
        PayaraMicro.awaitStart(startAs("old-host"));
        traffic.assertExactLedger();
    }

    private void assertGoesOnAs(String name) throws Exception {
        traffic.assertExactLedger();
        assertThat(server.process().output()).doesNotContain(NAME_AWAITED, "BSTP0452I", "BSTP2100W");
        assertThat(nodeIdFile()).content().contains("id=" + name + ",");
    }

    private Path nodeIdFile() {
        return server.directory().resolve("backstop/server.node-id");
    }

    private void useTheDriversOwnDataSource() throws IOException {
        shop.change("setup/production/postgresql.asadmin", "io.github.backstop.postgresql.BackstopXADataSource",
                "org.postgresql.xa.PGXADataSource");
    }

    private void install(Kind kind) throws Exception {
        server = new ProductionPayara(kind, shop);
        traffic.bookAtStart("first boot");
        server.install();
        traffic.awaitSingletonAndTimer();
    }

    private ServerProcess startAs(String name) throws IOException {
        shop.set("XA_NAME", name);
        return server.start();
    }
}
