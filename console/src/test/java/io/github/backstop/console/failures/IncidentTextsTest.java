// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.port.failure.RootCauses;
import io.github.backstop.port.status.Condition;
import io.github.backstop.ra.server.AdapterLog;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.MBeanServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/**
 * Compares what every view says in an incident with the text in {@code src/test/resources/incidents}. To approve a
 * change, copy its file from {@code target/incidents}, which also has the pages. Needs PostgreSQL's programs.
 */
@Tag("console")
class IncidentTextsTest extends WatchedOrders {

    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    private static final String ORDERED = "profile=production keepOrder=true queueManager=QM1";
    private static final String[] OUTAGE = Collections.nCopies(6, "outage").toArray(String[]::new);

    @Override
    Journal openJournal(MBeanServer jmx) {
        return POSTGRES.journal("shop1", jmx, directory);
    }

    @Override
    RuntimeException failure(String body) {
        String refused = "Connection to localhost:5432 refused. Check that the hostname and port are correct and that "
                + "the postmaster is accepting TCP/IP connections.";
        RuntimeException thrown = !body.equals("outage") ? new IllegalArgumentException("unknown currency XTS")
                : new IllegalStateException(new SQLException("Error in allocating a connection. Cause: " + refused,
                        new PSQLException(refused, PSQLState.CONNECTION_UNABLE_TO_CONNECT,
                                new ConnectException("Connection refused"))));
        RootCauses.chain(thrown).forEach(link -> link.setStackTrace(new StackTraceElement[] {
            new StackTraceElement("org.postgresql.Driver", "connect", "Driver.java", 298),
            new StackTraceElement("shop.OrderBean", "onMessage", "OrderBean.java", 31)}));
        return thrown;
    }

    @Test
    void poisonWithOrder() throws Exception {
        deploy(ORDERED, "bad", "good");
        compare("poison-order");
        assertThat(console.page(PORT)).contains("data-ordered");
        assertThat(visible(console.page(PORT))).containsOnlyOnce("unknown currency");
    }

    @Test
    void poisonWithFlow() throws Exception {
        deploy(FLOW, "bad", "good");
        compare("poison-flow");
        assertThat(console.page(PORT)).doesNotContain("data-ordered");
    }

    @Test
    void anOutageWithOrder() throws Exception {
        deploy(ORDERED, OUTAGE);
        compare("outage-order");
        assertThat(port.getFirstMove()).isNotEmpty();
        assertThat(List.of(console.page(PORT), console.send("GET /ports")))
                .allSatisfy(view -> assertThat(view).contains("Error in allocating"));

        pass(1200);
        assertThat(port.getMoved()).isZero();
        assertThat(command("ports")).contains("looks like an outage");
    }

    @Test
    void anOutageWithFlow() throws Exception {
        deploy(FLOW, OUTAGE);
        compare("outage-flow");
        assertThat(console.page(PORT)).contains("Move all").doesNotContain("data-message");
        assertThat(command("show", PORT)).containsOnlyOnce("Error in allocating");
    }

    @Test
    void aStopAtMaximumRetries() throws Exception {
        deploy("maximumRetries=3", "bad", "good");
        compare("maximum-retries");
    }

    @Test
    void aMisspeltQueue() throws Exception {
        try (AdapterLog log = new AdapterLog("io.github.backstop")) {
            deploy(ORDERED + " queueName=ODRERS");
            compare("misspelt-queue");

            pass(900);
            assertThat(port.getHistory()).hasSize(2);
            assertThat(log.lines()).filteredOn(line -> line.matches("BSTP\\d+[WE].*")).hasSizeBetween(2, 5);
        }
    }

    @Test
    void aPortThatKeepsRestartingSaysSoOnce() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(DISABLED)\nALTER QMGR DEADQ(' ')");
        deploy(FLOW + " poisonExceptions=java.lang.IllegalArgumentException", "bad");
        passUntil(() -> port.getStops().getOrDefault("NO_PLACE_FOR_MESSAGE", 0L) > 1);
        try (AdapterLog log = new AdapterLog("io.github.backstop")) {
            passUntil(() -> port.getStops().get("NO_PLACE_FOR_MESSAGE") > 5);
            assertThat(log.lines()).as("all but the refused move").allMatch(line -> line.startsWith("BSTP0150W"));
        }
    }

    @Test
    void aQueueThatAllowsNoGetsIsReportedOnce() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) GET(DISABLED)");
        deploy(ORDERED);
        awaitCondition(Condition.RECOVERING);
        pass(90);
        assertThat(port.getHistory()).filteredOn(entry -> entry.getId().equals("BSTP0013W")).hasSize(1);
    }

    @Test
    void aStoppedQueueManager() throws Exception {
        deploy(ORDERED, "good");
        passUntil(() -> port.getCommitted() == 1);
        closeListener();
        passUntil(() -> port.getReason().contains("2538"));
        compare("stopped-queue-manager");
    }

    @Test
    void aCrashedServer() throws Exception {
        deploy(FLOW, "good");
        try (TestServer other = TestServer.start("shop2", POSTGRES, directory)) {
            other.deploy(PORT, 1);
            await().until(() -> console.fleet.servers(PORT).size() == 2);
            other.fleet.known().refresh();
            POSTGRES.cut("shop2", true);
            await().until(() -> !other.fleet.view().problem().isEmpty());
        }
        POSTGRES.sql("update backstop_server set seen_at = seen_at - interval '1 minute' where name = 'shop2'");
        await().until(() -> console.fleet.view().answering() == 1);
        compare("crashed-server");
    }

    private void compare(String incident) throws Exception {
        passUntil(() -> !chat.accepted.isEmpty());
        Path target = Files.createDirectories(Path.of("target", "incidents"));
        Path approved = Path.of("src/test/resources/incidents", incident + ".txt");
        Files.writeString(target.resolve(incident + "-port.html"), console.page(PORT));
        Files.writeString(target.resolve(incident + "-overview.html"), console.overview());
        Files.writeString(target.resolve(incident + "-check.html"), console.checkPage());

        assertThat(command("ports", "--fleet"))
                .contains(all("(?m)(?<=^action: ).*", show()), all("(?m)(?<=^shortCause: ).*", show()));
        assertThat(Files.writeString(target.resolve(incident + ".txt"), views())).hasSameTextualContentAs(approved);
    }

    private String views() throws Exception {
        String check = console.text("/check?scope=fleet");
        return String.join("\n\n",
                "# webhook\n" + chat.events() + "\n" + chat.accepted.get(0).getString("text"),
                "# show\n" + show(),
                "# ports\n" + all("(?m)^  (condition|diagnosis|action|reason|cause): .*", command("ports")),
                "# check\n" + all("(?m)^  (its condition is|its queues were|server shop2).*\n.*"
                        + "(\n    backstop .*\n.*)?", check),
                "# overview\n" + visible(all("(?s)<td class=\"fill\">.*?</td>", console.overview())),
                "# page\n" + visible(all("(?s)<section id=\"trouble\".*?</section>", console.page(PORT))) + "\n")
                .replaceAll("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+(Z| UTC)|running now", "TIME")
                .replaceAll("ID:\\p{XDigit}{48}", "ID").replaceAll("127.0.0.1(\\(\\d+\\)|:\\d+)", "ADDRESS")
                .replaceAll("(?m)(?<=MQRC_\\w{1,40} \\d{4}) \\(\\S+Exception .* at .*", " (CLASS at FRAME)")
                .replaceAll("(?m)(?<=2538)\\)?: AMQ.*", " ...").replaceAll("JMSWMQ\\d+.*\\(", "... ")
                .replaceAll("\\d+([ a-z]* follows after) \\d+ s", "N$1 N s");
    }

    private String show() throws Exception {
        return command("show", PORT).lines().limit(10).collect(Collectors.joining("\n"));
    }

    private static String all(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }

    /** Returns a line for each paragraph that needs no click. */
    private static String visible(String html) {
        return html.replaceAll("(?s)<details><summary>Details.*?</details>", "")
                .replaceAll("(?s)</summary>.*?</details>", "").replaceAll("\\s+", " ")
                .replaceAll("</(p|h2|pre)>", "\n").replaceAll("<[^>]*>", "").replaceAll(" +", " ").lines()
                .map(String::strip).filter(line -> !line.isEmpty()).collect(Collectors.joining("\n"));
    }
}
