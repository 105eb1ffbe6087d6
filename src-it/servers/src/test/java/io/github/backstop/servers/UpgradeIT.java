// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ProductionPayara.Kind;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades the last release's production set-up and goes back, with the changelog's steps and the commands of
 * docs/reference/upgrading.md. WildFly has its journal in PostgreSQL, and the others in H2.
 */
@Tag("domains")
class UpgradeIT {

    private static final String VERSION = LastRelease.VERSION;
    private static final String PRODUCTION = "guide/production.md";
    private static final String HAS_LEFT = "select has_left from backstop_server";

    private static Path released;
    private Installation shop;
    private EarlierJobs jobs;
    private EarlierRules rules;
    private UnfinishedJob move;

    @BeforeAll
    static void buildTheRelease() throws IOException {
        released = LastRelease.zip();
    }

    @BeforeEach
    void install() throws Exception {
        shop = new Installation("UpgradeIT", released);
        shop.export("MQ_KEEP_ORDER", "false");
        jobs = new EarlierJobs(shop);
        rules = new EarlierRules(shop);
    }

    @AfterEach
    void stop() throws Exception {
        shop.close();
    }

    @Test
    void payaraMicro() throws Exception {
        Files.writeString(shop.file("setup/micro/operator.asadmin"),
                "create-file-user --passwordfile operator.password --groups support " + EarlierRules.VIEWER + "\n",
                StandardOpenOption.APPEND);
        try (ProductionPayara server = new ProductionPayara(Kind.MICRO_7, shop)) {
            server.install();
            leaveWorkUndone(server.httpPort());
            server.stop();

            server.replaceTheFiles();
            PayaraMicro.awaitStart(server.start());
            finishTheWork(server.httpPort());
            shop.assertNewDataSource(List.of(server.process().java()));
            server.stop();

            shop.run(goBack("Payara Micro or a single Payara Server"));
            PayaraMicro.awaitStart(server.start());
            assertTheEarlierReleaseGoesOn(server.httpPort());
        }
    }

    /** Liberty reads the data source's jar in deploy itself, and does not keep it open. */
    @Test
    void liberty() throws Exception {
        int port = FreePorts.one();
        Files.move(shop.install("liberty"), shop.file("wlp"));
        shop.change("setup/production/liberty.xml", "9080", String.valueOf(port));
        shop.change("setup/production/liberty.xml", "SampleBean", "InvoicingBean");
        shop.change("setup/production/liberty.xml", "<basicRegistry>",
                "<basicRegistry><user name='" + EarlierRules.VIEWER + "' password='${OPERATOR_PASSWORD}'/>");
        List<String> steps = shop.installedPage(PRODUCTION, "Open Liberty");
        try (ServerProcess server = shop.shell(String.join("\n", steps)).start()) {
            server.awaitOutput("CWWKF0011I");
            leaveWorkUndone(port);
        }
        // the changelog's step for Liberty
        shop.change("wlp/usr/servers/production/server.xml", "<transaction ", "<transaction recoverOnStartup='true' ");
        // A fresh shell leaves the server only the settings that the last release has saved.
        try (ServerProcess server = shop.freshShell(upgrade("Open Liberty")).start()) {
            server.awaitOutput("CWWKF0011I");
            finishTheWork(port);
        }
        try (ServerProcess server = shop.freshShell(goBack("Open Liberty")).start()) {
            server.awaitOutput("CWWKF0011I");
            assertTheEarlierReleaseGoesOn(port);
        }
    }

    @Test
    void wildFly() throws Exception {
        int offset = WildFly.freeOffset();
        shop.installWildFly(9990 + offset);
        String addUser = shop.installedPage("guide/first-port.md", "WildFly").get(0);
        shop.run(addUser);
        shop.run(addUser.replace("backstop-operator", "support").replace("operator", EarlierRules.VIEWER));
        // The first command removes the first port, which this server never had.
        List<String> steps = shop.installedPage(PRODUCTION, "WildFly").stream().skip(1).toList();
        String start = "\n" + steps.get(1) + " -Djboss.socket.binding.port-offset=" + offset;
        try (ServerProcess server = shop.shell(steps.get(0) + start).start()) {
            server.awaitOutput("WFLYSRV0025");
            shareTheJournal();
            steps.stream().skip(2).forEach(shop::run);
            leaveWorkUndone(8080 + offset);
        }
        assertThat(shop.database().query("select action from backstop_job")).contains("DELETE", "RESEND");
        shop.run(upgrade("WildFly"));
        try (ServerProcess server = shop.freshShell(start).start()) {
            server.awaitOutput("WFLYSRV0025");
            finishTheWork(8080 + offset);
            shop.assertNewDataSource(List.of(server.java()));
            assertThat(shop.database().query(HAS_LEFT)).containsExactly("f");
        }
        assertThat(shop.database().query(HAS_LEFT)).as("left the fleet in order").containsExactly("t");
        shop.run(goBack("WildFly"));
        try (ServerProcess server = shop.freshShell(start).start()) {
            server.awaitOutput("WFLYSRV0025");
            assertTheEarlierReleaseGoesOn(8080 + offset);
        }
    }

    /** Runs the installed manual's commands for a single WildFly. Their overlay must outlast an upgrade. */
    private void shareTheJournal() throws IOException {
        String commands = Files.readString(shop.file("docs/reference/journal.md"))
                .replaceFirst("(?s).*?\nWildFly[^\n]*\n+```(.*?)```.*", "$1");
        shop.site().write(commands.replace("5432/backstop", shop.database().port() + "/postgres")
                .replace("user-name=backstop", "user-name=shop"), "journal.cli");
        shop.run("jboss-cli.sh --connect --file=journal.cli");
    }

    private String upgrade(String server) throws IOException {
        shop.replaceTheFiles();
        return String.join("\n", shop.page(Installation.UPGRADING, server));
    }

    /** Leaves two retrying messages, their failures in the journal, three jobs, and an operator's stop. */
    private void leaveWorkUndone(int port) throws Exception {
        ConsoleAccess console = shop.console(port);
        shop.set("BACKSTOP_URL", "http://127.0.0.1:" + port + "/backstop");
        shop.queues().send("ORDERS", List.of("before"));
        await().untilAsserted(() -> assertThat(shop.rows()).containsExactly("before"));
        await().ignoreExceptions().untilAsserted(() -> assertThat(shop.run("bin/backstop check")).contains("Passed:"));

        shop.queues().send("ORDERS", List.of("bad 1", EarlierJobs.RESENT, EarlierJobs.DELETED, "bad 2"));
        await().untilAsserted(() -> assertThat(shop.queues().textsBackedOut("ORDERS", 1)).hasSize(4));
        await().untilAsserted(() -> assertThat(console.run("history --json")).contains("PSQLException"));
        assertThat(console.run("servers")).contains(VERSION);
        stopAndSend(console, "meanwhile");
        jobs.run(console);
        move = new UnfinishedJob(shop, console, "ORDERS.BOQ", "");
    }

    private void stopAndSend(ConsoleAccess console, String body) throws Exception {
        console.run("stop LP.ORDERS");
        await().untilAsserted(() -> assertThat(console.run("show LP.ORDERS")).contains("state: STOPPED"));
        shop.queues().send("ORDERS", List.of(body));
    }

    private static void assertKeptTheStopAndTheJournal(ConsoleAccess console) {
        await().untilAsserted(() -> assertThat(console.run("show LP.ORDERS --json"))
                .contains("\"state\":\"STOPPED\"", "\"stoppedBy\":\"OPERATOR\""));
        await().untilAsserted(() -> assertThat(console.run("history --json")).contains("check constraint"));
    }

    private void finishTheWork(int port) throws Exception {
        ConsoleAccess console = shop.console(port);
        assertKeptTheStopAndTheJournal(console);
        assertThat(shop.rows()).containsExactly("before");
        assertThat(shop.queues().textsBackedOut("ORDERS", 1)).containsExactly("bad 1", "bad 2");
        move.resume(console);
        jobs.assertListedWhole(console);
        jobs.findAndUndoTheDelete(console);
        rules.assertTheViewerReadsNoText(port);
        jobs.deleteAgainAndUndo(console);
        jobs.resendTheRestoredMessage(console);

        shop.database().execute("alter table invoice drop constraint valid");
        console.run("start LP.ORDERS");

        await().until(() -> shop.queues().depth("ORDERS") == 0 && shop.database().inDoubt().isEmpty());
        assertThat(shop.rows()).containsExactlyInAnyOrder("before", "meanwhile", "bad 1", "bad 2", EarlierJobs.RESENT,
                EarlierJobs.DELETED);
        shop.proveUpgrade(port, 1);
        stopAndSend(console, "after");
    }

    private String goBack(String server) throws IOException {
        shop.run("unzip -q '" + released + "' -d earlier");
        shop.set("NEW", shop.file("earlier/backstop-" + VERSION));
        shop.replaceTheFiles();
        return String.join("\n", shop.page(Installation.UPGRADING, server));
    }

    private void assertTheEarlierReleaseGoesOn(int port) throws Exception {
        ConsoleAccess console = shop.console(port);
        assertKeptTheStopAndTheJournal(console);
        assertThat(console.run("servers")).contains(VERSION).doesNotContain(Installation.RELEASE);
        assertThat(shop.run("bin/backstop --version")).contains(VERSION);
        assertThat(shop.rows()).doesNotContain("after");
        jobs.assertListedAfterGoingBack(console);

        console.run("start LP.ORDERS");

        await().untilAsserted(() -> assertThat(shop.rows()).hasSize(7).contains("after"));
    }
}
