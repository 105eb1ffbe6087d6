// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ChaosNetwork.Step;
import io.github.backstop.servers.booking.CarelessLedgerBean;
import io.github.backstop.servers.booking.FragileLedgerBean;
import io.github.backstop.servers.booking.Ledger;
import io.github.backstop.servers.booking.LedgerBean;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A server as it comes gets the adapter, jdbc/shop, and the factory jms/shipping for QM2. It is then fixed with nothing
 * but what its ports print. The steps share the server's starts.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES) // each step has a limit of its own
@Tag("recovery")
abstract class RecoveryGuardContract {
    static final String ORDERS = "ORDERS";
    private static final String FRAGILE = "FRAGILE";
    private static final String CARELESS = "CARELESS";
    private static final Pattern FIX = Pattern.compile("\\. Fix: (.*?)](?= \\[|\\. A server)");

    final ClientQueues queues = new ClientQueues("QM1", """
            DEFINE QLOCAL(MOVED)
            DEFINE QLOCAL(SENT)
            DEFINE QLOCAL(ORDERS) BOTHRESH(3) BOQNAME(MOVED)
            DEFINE QLOCAL(CARELESS) BOTHRESH(3) BOQNAME(MOVED)
            DEFINE QLOCAL(FRAGILE) BOTHRESH(1) BOQNAME(MOVED)
            """);
    final ClientQueues shipping = new ClientQueues("QM2", "DEFINE QLOCAL(SENT)");
    private final List<String> sent = new ArrayList<>();
    Site site;
    ChaosDatabase database;
    ServerProcess server;
    private ChaosNetwork network;
    private int starts;

    /** Starts the server, and deploys ledger.jar. */
    abstract void install() throws IOException;

    /** Returns the rules of all its gaps. */
    abstract List<String> gaps();

    /** Does what the texts say. */
    abstract void apply(List<String> fixes) throws IOException;

    /** Starts the stopped server with what it has left behind. */
    abstract void restart() throws IOException;

    /** Runs while the fixed server delivers. */
    abstract void furtherSteps() throws Exception;

    @BeforeEach
    void prepare() throws IOException, SQLException {
        network = new ChaosNetwork(queues.port());
        database = new ChaosDatabase();
        site = Site.prepare(getClass().getSimpleName(), "", network.port(), List.of());
        new ChaosSetup(site, ChaosPool.of(DatabaseProduct.POSTGRESQL),
                ChaosDatabase.copyLibraries(site, DatabaseProduct.POSTGRESQL)).writeVariables(database.port());
        Files.writeString(site.directory().resolve("server.env"),
                "DB_URL=jdbc:postgresql://127.0.0.1:" + database.port() + "/postgres\n", StandardOpenOption.APPEND);
        new Archive().classes("", Ledger.class, LedgerBean.class, FragileLedgerBean.class, CarelessLedgerBean.class)
                .write(site.directory().resolve("ledger.jar"));
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(server, network, queues, shipping, database)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    void messagesWaitForThePrintedFixAndThenSurviveAKill() throws Exception {
        send(FRAGILE, "jdbc/shop fragile");
        install();
        List<String> fixes;
        try (ServerPorts ports = ServerPorts.of(server.java())) {
            fixes = fixes(awaitRefusal(ports.port(FRAGILE)));
            assertThat(ports.port(FRAGILE).text("Reason")).contains("threshold of 1").contains(gaps());
            assertThat(queues.backoutCounts(FRAGILE)).containsExactly(0);
            assertThat(server.output()).as("the log before any refused commit").contains(fixes);
            assertThat(ports.fixes(ORDERS)).as("the check").containsAll(fixes);

            onePhaseWorks();
            assertThat(fixes).containsAll(refuse(ports.port(ORDERS), ORDERS, "jdbc/shop first"));
            assertThat(fixes).containsAll(refuse(ports.port(CARELESS), CARELESS, "jdbc/shop jms/shipping careless"));
        }
        assertThat(database.rows()).isEmpty();
        assertThat(shipping.depth("SENT")).isZero();

        apply(fixes);
        startThePorts();
        awaitEachOnce();
        killInACommit("jdbc/shop jms/shipping killed");
        furtherSteps();
    }

    void onePhaseWorks() {
        send(ORDERS, "nothing to do");
        await().until(() -> queues.depth(ORDERS) == 0);
    }

    /** Returns the fixes that the port names. */
    final List<String> refuse(ServerPort port, String queue, String text) throws SQLException {
        send(queue, text);
        String reason = awaitRefusal(port);
        assertThat(reason).contains("was rolled back", "each restart of the server", "uses up one delivery");
        assertThat(port.number("RolledBack")).isZero();
        server.awaitOutput("BSTP0046E port " + queue + ": stopped, as the server cannot recover");

        port.start();

        await().untilAsserted(() -> assertThat(awaitRefusal(port)).contains("the bean needs two-phase commits"));
        assertThat(queues.backoutCounts(queue)).containsExactly(1);
        assertThat(database.inDoubt()).isEmpty();
        return fixes(reason);
    }

    private static String awaitRefusal(ServerPort port) {
        await().untilAsserted(() -> assertThat(port.state() + " " + port.text("StoppedBy"))
                .as(port.text("Reason")).isEqualTo("STOPPED CONFIGURATION"));
        return port.text("Reason");
    }

    private static List<String> fixes(String reason) {
        List<String> fixes = FIX.matcher(reason).results().map(fix -> fix.group(1)).toList();
        assertThat(fixes).as(reason).isNotEmpty();
        return fixes;
    }

    final void startThePorts() {
        try (ServerPorts ports = ServerPorts.of(server.java())) {
            for (String name : List.of(ORDERS, CARELESS, FRAGILE)) {
                await().until(() -> !ports.port(name).state().equals("ABSENT"));
                ports.port(name).start();
            }
        }
    }

    /** The queue manager has committed the message, and the server has not heard so. */
    final void killInACommit(String text) throws IOException {
        killAt(Step.COMMIT, true, text);
    }

    final void killAt(Step step, boolean afterIt, String text) throws IOException {
        try (ChaosNetwork.Trap trap = network.hold(step, afterIt, 0)) {
            send(ORDERS, text);
            await().until(trap::isHolding);
            ProcessHandle java = server.java();
            server.kill();
            await().until(() -> server.hasEnded() && java.info().command().isEmpty());
            network.cut();
        }
        startAgain();
        awaitEachOnce();
    }

    final void startAgain() throws IOException {
        Path log = site.directory().resolve("server.log");
        Files.move(log, log.resolveSibling("server-" + ++starts + ".log"));
        restart();
    }

    final void awaitEachOnce() {
        await().untilAsserted(() -> {
            assertThat(List.of(ORDERS, CARELESS, FRAGILE, "MOVED")).allMatch(queue -> queues.depth(queue) == 0);
            assertThat(database.inDoubt()).isEmpty();
            assertThat(database.rows()).containsExactlyInAnyOrderElementsOf(sentWith("jdbc/"));
            assertThat(shipping.texts("SENT")).containsExactlyElementsOf(sentWith("jms/shipping"));
            assertThat(queues.texts("SENT")).containsExactlyElementsOf(sentWith("jms/replies"));
        });
    }

    private List<String> sentWith(String resource) {
        return sent.stream().filter(text -> text.contains(resource)).toList();
    }

    final void send(String queue, String text) {
        sent.add(text);
        queues.send(queue, List.of(text));
    }

    /** Returns a shipped file, for libraries that lie in the site's directory. */
    static String shipped(String file) throws IOException {
        return Files.readString(SetupFiles.path(file)).replace("deploy/", "");
    }

    /** Returns Payara's commands, up to the place for the pool that it lacks. */
    final String payaraCommands() throws IOException {
        return shipped("production/postgresql.asadmin") + """
                create-resource-adapter-config --property hostName=127.0.0.1:port=%d:queueManager=QM1 backstop
                deploy backstop.rar
                create-connector-connection-pool --raname backstop --connectiondefinition \
                jakarta.jms.ConnectionFactory --property port=%d:queueManager=QM2 shipping
                create-connector-resource --poolname shipping jms/shipping
                """.formatted(site.mqPort(), shipping.port());
    }
}
