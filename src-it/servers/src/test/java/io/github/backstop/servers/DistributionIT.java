// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.journal.JournalSpool;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Unpacks the main zip outside the checkout, and runs the guide's first port on each server. */
@Tag("servers")
class DistributionIT {
    private static final String PASSWORD = UUID.randomUUID().toString();

    private final int mqPort = FreePorts.one();
    private final Map<String, String> environment = new HashMap<>();
    private Site site;
    private ServerProcess queueManager;

    @BeforeEach
    void unpack(@TempDir Path temporary) throws IOException {
        site = Distribution.unpack(temporary, mqPort);
        environment.putAll(Map.of("MQSERVER", "SYSTEM.DEF.SVRCONN/TCP/127.0.0.1(" + mqPort + ")",
                "BACKSTOP_PASSWORD_FILE", site.write(PASSWORD, "password").toString(),
                // a runtime without the compiler
                "BACKSTOP_OPTS", "--limit-modules java.se,jdk.unsupported,jdk.charsets,jdk.crypto.ec"));
        queueManager = shell("qmgr", page("bin/backstop qmgr")).withInput().start().awaitOutput("listening on");
    }

    @AfterEach
    void stopQueueManager() {
        queueManager.close();
    }

    @Test
    void payara() throws IOException {
        setup("payara.asadmin");
        onPayaraServer(page("asadmin ").replace("setup/install.asadmin", "setup/payara.asadmin"));
    }

    /** The admin console's route, with asadmin in place of the forms. */
    @Test
    void payaraWithTheExamplesEar() throws IOException {
        setup("install.asadmin");
        assertThat(page("3. Under **Applications > Deploy**")).contains("`deploy/billing.ear`");
        onPayaraServer(page("asadmin ") + """

                asadmin create-admin-object --raname backstop --restype io.github.backstop.ra.BackstopListenerPort \
                --property listenerPort=LP.ORDERS:queueName=ORDERS:maximumRetries=3 lp/orders
                asadmin deploy deploy/billing.ear""");
    }

    private void onPayaraServer(String commands) throws IOException {
        Payara payara = new Payara();
        try (ServerProcess server = payara.launch(Site.prepare("quick-start", "", mqPort, List.of()))) {
            site.write("AS_ADMIN_USERPASSWORD=" + PASSWORD, "asadmin-password");
            environment.put("ASADMIN", Site.server("payara").resolve("bin/asadmin").toString());
            shell("asadmin", "asadmin() { bash \"$ASADMIN\" --host 127.0.0.1 --port " + payara.adminPort()
                    + " --passwordfile asadmin-password \"$@\"; }\n" + commands).run();
            tryBothOutcomes(payara.httpPort());
            assertThat(server.output()).as("recovery is on").doesNotContain("BSTP0443W");
        }
    }

    @Test
    void payaraMicro7() throws IOException, InterruptedException {
        int httpPort = FreePorts.one();
        assertThat(page("mvn dependency:copy")).contains(":payara-micro:" + System.getProperty("servers.payara7"));
        assertThat(Distribution.read(site, "setup/micro/java.args").lines()).contains(PayaraMicro.ONE_THREAD);
        try (ServerProcess server = startMicro("", httpPort)) {
            PayaraMicro.awaitStart(server);
            tryBothOutcomes(httpPort);
            assertThat(Http.get(httpPort, "/health")).as("the server's own check").contains("backstop-listener-ports");
            assertThat(server.output()).contains("BSTP2900I Backstop " + System.getProperty("servers.version")
                    + " (commit ").doesNotContain("BSTP0443W", "BSTP2100W", "BSTP1804W");
        }
        updateIbmsClientOnMicro(httpPort);
    }

    @Test
    void aStoppedMicroSavesTheEntriesThatItsJournalCouldNotWrite() throws IOException {
        int httpPort = FreePorts.one();
        try (ServerProcess server = startMicro("-Dbackstop.journal.dataSource=jdbc/missing ", httpPort)) {
            PayaraMicro.awaitStart(server);
            await().until(() -> server.output().contains("BSTP0001I"));

            server.java().destroy();
            await().until(server::hasEnded);
        }

        List<List<String>> saved = new ArrayList<>();
        new JournalSpool(site.directory().resolve("micro/backstop/journal")).drain(saved::add);
        assertThat(saved).anyMatch(entry -> entry.contains("BSTP0001I"));
    }

    private ServerProcess startMicro(String javaOptions, int httpPort) throws IOException {
        Files.copy(Payara7.jar(), site.directory().resolve("payara-micro.jar"));
        setup("payara.asadmin");
        environment.put("JAVA", Payara7.java().toString());
        site.write(page("AS_ADMIN_USERPASSWORD=").replace("choose-a-password", PASSWORD), "operator.password");
        return shell("server", "exec \"$JAVA\" "
                + javaOptions + page("java ").substring("java ".length()) + " --port " + httpPort).start();
    }

    private void updateIbmsClientOnMicro(int httpPort) throws IOException {
        Path client;
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(
                Path.of(System.getProperty("servers.target"), "archives/next-client"), "*.jar")) {
            client = jars.iterator().next();
        }
        Path deployed = site.directory().resolve("micro/applications/backstop").resolve(client.getFileName());
        assertThat(deployed).doesNotExist();
        assertThat(run("bin/backstop install-client '" + client + "'")).contains(Installation.UPGRADING);
        String start = Distribution.read(site, "setup/micro/update.asadmin").lines()
                .filter(line -> line.startsWith("#   java ")).findFirst().orElseThrow().substring("#   java ".length());
        try (ServerProcess server = shell("updated", "exec \"$JAVA\" " + start + " --port " + httpPort).start()) {
            PayaraMicro.awaitStart(server);
            assertThat(deployed).exists();
        }
        try (ServerProcess server = shell("restarted", "exec \"$JAVA\" @setup/micro/java.args --port " + httpPort)
                .start()) {
            PayaraMicro.awaitStart(server);
            run("bin/backstop put ORDERS hello");
            await().ignoreExceptions().untilAsserted(() -> assertThat(
                    run("bin/backstop show LP.ORDERS --json --user operator")).contains("\"committed\":1"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void wildFly(Edition edition) throws IOException {
        WildFly wildFly = new WildFly();
        Site home = Site.prepare("quick-start", "", mqPort, List.of()).with(edition);
        home.copy(WildFly.home(home).resolve("standalone"), "standalone");
        wildFly.addUser(home, "operator", PASSWORD, "backstop-operator");
        try (ServerProcess server = wildFly.launchAsItComes(home)) {
            wildFly.configure(site.with(edition), setup(edition, "wildfly.cli"));
            tryBothOutcomes(wildFly.httpPort());
            assertThat(server.output()).contains("DEFAULT_NODE_ID");
        }
        assertThat(home.directory().resolve("standalone/configuration/standalone-full.xml")).content()
                .contains("node-identifier=\"${jboss.tx.node.id,generated.node.id}\"")
                .containsPattern("\"generated.node.id\" value=\"\\d{13}-\\d{1,9}\"");
    }

    @ParameterizedTest
    @EnumSource
    void liberty(Edition edition) throws IOException {
        int httpPort = FreePorts.one();
        Site home = Site.prepare("quick-start", "", mqPort, List.of());
        home.write(Files.readString(setup(edition, "liberty.xml")).replace("\"9080\"", "\"" + httpPort + "\""),
                Liberty.SERVER + "server.xml");
        home.write("BACKSTOP_HOME=" + site.directory() + "\nOPERATOR_PASSWORD=" + PASSWORD + "\n",
                Liberty.SERVER + "server.env");
        try (ServerProcess server = new Liberty().launch(home)) {
            tryBothOutcomes(httpPort);
        }
    }

    private void tryBothOutcomes(int httpPort) throws IOException {
        environment.put("BACKSTOP_URL", "http://127.0.0.1:" + httpPort + "/backstop");
        List<String> puts = page("bin/backstop put").lines().toList();
        assertThat(puts).hasSize(2);
        String first = stopAndRestartThePort(httpPort, puts.get(0));
        letTheThresholdMoveTheMessage(puts.get(1), first);
        assertThat(run("bin/backstop stop LP.ORDERS LP.ORDERS --user operator"))
                .as("several names go in a form").contains("1 of 1");
        assertThat(run("BACKSTOP_USER=operator bin/backstop dlq delete ORDERS.BOQ --id " + first))
                .doesNotContain("BSTP0608W");
        assertThat(run("bin/backstop history --user operator --message-id " + first))
                .contains("deleted permanently from ORDERS.BOQ, as backstop dlq reports");
    }

    /** Returns the id of the poison message. */
    private String stopAndRestartThePort(int httpPort, String put) throws IOException {
        String poison = firstId(run(put));
        await().ignoreExceptions().untilAsserted(() -> assertThat(run(page("bin/backstop ports")))
                .contains("LP.ORDERS", "STOPPED", "POISON", poison));
        await().untilAsserted(() -> assertThat(Http.get(httpPort, "/backstop/health/ready"))
                .contains("UP").doesNotContain("DOWN"));

        assertThat(run(page("bin/backstop move").replace("ID:414d51...", poison))).contains("ORDERS.BOQ");
        run(page("bin/backstop start"));

        await().untilAsserted(() -> assertThat(run("bin/backstop show LP.ORDERS --json --user operator"))
                .contains("\"state\":\"STARTED\"", "\"committed\":1", "\"rolledBack\":3"));
        return poison;
    }

    private void letTheThresholdMoveTheMessage(String put, String movedByHand) throws IOException {
        Writer terminal = queueManager.process().outputWriter();
        terminal.write(page("ALTER QLOCAL") + "\n");
        terminal.flush();
        queueManager.awaitOutput("AMQ8008I");
        run(page("bin/backstop apply"));

        String poison = firstId(run(put));

        await().untilAsserted(() -> assertThat(run(page("bin/backstop failed-messages")))
                .contains(movedByHand, poison));
        await().untilAsserted(() -> assertThat(run("bin/backstop show LP.ORDERS --json --user operator"))
                .contains("\"state\":\"STARTED\"", "\"committed\":2", "\"rolledBack\":5"));
    }

    private static String firstId(String output) {
        return output.lines().filter(line -> line.startsWith("ID:")).findFirst().orElseThrow();
    }

    @Test
    void theJavaxOverlayToolAddsPortsToAJavaxAdapter() throws IOException {
        Path provider = Path.of(System.getProperty("servers.target"), "archives/providers/activemq-javax.rar");
        assertThat(run("! bin/backstop overlay '" + provider + "' deploy/backstop.rar out.rar")).contains("extras.zip");

        Distribution.addExtras(site);
        Command overlay = new Command(site.directory(), "overlay", Path.of(System.getProperty("java.home"), "bin/java"),
                "-jar", "lib/javax/backstop-javax-overlay.jar", provider, "deploy/javax/backstop-javax.rar", "out.rar");
        overlay.run();

        assertThat(overlay.text()).contains("BSTP0531I");
    }

    private Path setup(Edition edition, String name) throws IOException {
        if (edition == Edition.JAKARTA) {
            return setup(name);
        }
        Distribution.addExtras(site);
        return setup("javax/" + name);
    }

    private Path setup(String name) throws IOException {
        return site.write(Distribution.read(site, "setup/" + name), "setup/" + name);
    }

    private String page(String prefix) throws IOException {
        List<String> lines = Distribution.read(site, "docs/guide/first-port.md").lines()
                .filter(line -> line.startsWith(prefix)).toList();
        assertThat(lines).as("commands that start with " + prefix).isNotEmpty();
        return String.join("\n", lines);
    }

    private String run(String line) throws IOException {
        Command command = shell("backstop", line);
        command.run();
        return command.text();
    }

    private Command shell(String name, String script) {
        return new Command(site.directory(), name, "bash", "-ec", script).with(environment);
    }
}
