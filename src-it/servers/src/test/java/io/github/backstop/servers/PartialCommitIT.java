// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** With the guide's set-up and eight sessions, the webhook hears of a lost row, but not of a database's restart. */
@Tag("databases")
class PartialCommitIT {
    private static final String GUIDE = "guide/production.md";
    private static final String EVENT = "partial_commit";

    private Chat chat;
    private Installation shop;
    private ChaosDatabaseNetwork network;
    private CommitTrap trap;
    private ConsoleAccess console;

    @BeforeEach
    void install(TestInfo test) throws IOException, SQLException {
        chat = new Chat();
        shop = new Installation("PartialCommitIT-" + test.getTestMethod().orElseThrow().getName(), Distribution.ZIP);
        network = new ChaosDatabaseNetwork(DatabaseProduct.POSTGRESQL, shop.database().port());
        trap = new CommitTrap(network.port());
        shop.export("DB_PORT", String.valueOf(trap.port()));
        shop.export("MQ_KEEP_ORDER", "false");
        shop.export("BACKSTOP_WEBHOOK_URL", chat.url());
    }

    @AfterEach
    void end() throws IOException, SQLException {
        chat.close();
        trap.close();
        network.close();
        shop.close();
    }

    @Test
    void payara() throws Exception {
        int httpPort = FreePorts.one();
        console = shop.console(httpPort);
        Files.copy(Payara7.jar(), shop.file("payara-micro.jar"));
        shop.putOnPath(Payara7.java().getParent());
        shop.change("setup/production/payara.asadmin", "maximumSessions=1", "maximumSessions=8");
        shop.run(shop.installedPage(GUIDE, "Payara Micro").get(0));
        List<String> withDatabase = shop.installedPage(GUIDE, "Payara Micro").stream().skip(3).toList();
        try (ServerProcess server = shop.shell(String.join("\n", withDatabase) + " --port " + httpPort).start()) {
            PayaraMicro.awaitStart(server);
            aRestartUnderLoadIsNotReported(server, "BSTP2810W");
            aBranchRolledBackByHandIsReported(server);
        }
    }

    @Test
    void liberty() throws Exception {
        int httpPort = FreePorts.one();
        console = shop.console(httpPort);
        Files.move(shop.install("liberty"), shop.file("wlp"));
        String file = "setup/production/liberty.xml";
        shop.change(file, "9080", String.valueOf(httpPort));
        shop.change(file, "sample/SampleBean", "sample/InvoicingBean");
        shop.change(file, "maximumSessions=\"1\"", "maximumSessions=\"8\"");
        try (ServerProcess server = shop.shell("""
                mkdir -p wlp/usr/servers/production/configDropins/defaults
                cp setup/production/liberty.xml wlp/usr/servers/production/server.xml
                cp setup/production/postgresql.xml wlp/usr/servers/production/configDropins/defaults
                wlp/bin/server run production""").start()) {
            server.awaitOutput("CWWKF0011I");
            aRestartUnderLoadIsNotReported(server, "BSTP5052E");
            awaitTheServersOwnRetries();
            aBranchRolledBackByHandIsReported(server);
        }
    }

    @Test
    void wildFly() throws Exception {
        int offset = WildFly.freeOffset();
        console = shop.console(8080 + offset);
        shop.installWildFly(9990 + offset);
        shop.change("setup/production/wildfly.cli", "maximumSessions:add(value=1)", "maximumSessions:add(value=8)");
        shop.run("add-user.sh -a -u operator -p \"$OPERATOR_PASSWORD\" -g backstop-operator");
        try (ServerProcess server = shop.shell("standalone.sh -c standalone-full.xml -Djboss.tx.node.id=shop-1"
                + " -Djboss.socket.binding.port-offset=" + offset
                + " -DRecoveryEnvironmentBean.periodicRecoveryPeriod=3"
                + " -DRecoveryEnvironmentBean.recoveryBackoffPeriod=1").start()) {
            server.awaitOutput("WFLYSRV0025");
            shop.run("jboss-cli.sh --connect --file=setup/production/postgresql.cli");
            shop.run("jboss-cli.sh --connect --file=setup/production/wildfly.cli");
            aRestartUnderLoadIsNotReported(server, "BSTP2810W");
            awaitTheServersOwnRetries();
            aBranchRolledBackByHandIsReported(server);
        }
    }

    /** The database stops with a transaction on either side of its prepare and of its commit. */
    private void aRestartUnderLoadIsNotReported(ServerProcess server, String loggedMeanwhile) throws Exception {
        List<String> orders = IntStream.range(0, 100).mapToObj(number -> "order " + number).toList();
        network.holdCommits();
        shop.queues().send("ORDERS", orders);
        await().until(network::isHolding);

        shop.database().stop("fast");
        server.awaitOutput(loggedMeanwhile);
        shop.database().start();

        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertThat(shop.rows()).containsExactlyInAnyOrderElementsOf(orders);
            assertThat(shop.database().inDoubt()).isEmpty();
        });
        assertThat(counted()).isEmpty();
        assertThat(chat.about(EVENT)).isEmpty();
    }

    /** The data source has repeated both held commits, so the database refuses the server's. That must not count. */
    private void awaitTheServersOwnRetries() {
        await().until(() -> trap.branchesCommittedAtLeast(3) >= 2);
    }

    private void aBranchRolledBackByHandIsReported(ServerProcess server) throws Exception {
        CompletableFuture<Void> release = trap.holdCommits();
        shop.queues().send("ORDERS", List.of("parted"));
        await().until(() -> shop.database().inDoubt().size() == 1);
        String branch = shop.database().inDoubt().get(0);

        shop.database().execute("rollback prepared '" + branch + "'");
        release.complete(null);

        await().until(() -> !chat.about(EVENT).isEmpty());
        assertThat(chat.about(EVENT)).singleElement().asString().startsWith("firing: Server ").contains("BSTP5002E at");
        assertThat(counted()).containsExactly("backstop_partial_commits_total{log_id=\"BSTP5002E\"} 1");
        assertThat(server.output()).contains("BSTP5002E").doesNotContain(branch + " is complete", "BSTP6302W");
    }

    private List<String> counted() throws IOException, InterruptedException {
        List<String> series = console.get("metrics").body().lines()
                .filter(line -> line.startsWith("backstop_partial_commits_total")).toList();
        assertThat(series).hasSize(4);
        return series.stream().filter(line -> !line.endsWith(" 0")).toList();
    }
}
