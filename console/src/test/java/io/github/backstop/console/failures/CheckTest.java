// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.console.check.Check;
import io.github.backstop.console.check.CheckReport;
import io.github.backstop.console.check.CheckReport.CheckFinding;
import io.github.backstop.console.check.CheckServlet;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import jakarta.resource.ResourceException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javax.management.MBeanServerFactory;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check's route and page, on real ports. */
class CheckTest extends Incident {

    private TestServer console;

    @BeforeEach
    void startConsole() {
        console = new TestServer(MBEANS, Journal.inDirectory(directory.resolve("own"),
                MBeanServerFactory.newMBeanServer()), directory);
    }

    @AfterEach
    void stopConsole() {
        console.close();
    }

    @Test
    void aPortAsMigratedFailsWithWhatAnOutageWouldDoAndPassesOnceTheRemediesAreApplied() throws Exception {
        startedPort("ORDERS", 5);

        CheckReport before = check();
        assertThat(before.findings()).extracting(CheckFinding::severity, CheckFinding::rule).containsExactly(
                tuple("WARNING", "OUTAGE_MOVES_ALL"), tuple("WARNING", "RECONNECTION_ENDS"),
                tuple("NOTE", "LOOPBACK_WITHOUT_TLS"));
        assertThat(before.text()).contains("all queued messages are moved to BOQ", "stops reconnecting after 300 s",
                "set profile=production", "in place of maximumRetries, with\n    ALTER QLOCAL('ORDERS') BOTHRESH(0)")
                .contains("Failed: 0 errors and 2 warnings for 1 port");

        undeploy("ORDERS");
        productionPort();

        CheckReport after = check();
        assertThat(after.passed()).as(after.text()).isTrue();
        assertThat(after.notChecked()).extracting(CheckReport.NotChecked::subject)
                .containsExactly("IBM MQ", "applications", "server", "settings", "storage");
    }

    @Test
    @Tag("console")
    void oneFailedMessagePassesAndTwoFailUntilAnotherIsCommitted() throws Exception {
        ListenerPortMXBean port = productionPort(spec -> spec.setKeepOrder("false"));
        sender.put("ORDERS", Sender.text("hopeless 1"));
        await().until(() -> port.getRolledBack() > 1);
        assertThat(check().text()).contains("NOTE MESSAGES_FAIL", "sold out", "Passed:");

        sender.put("ORDERS", Sender.text("hopeless 2"));
        await().untilAsserted(() -> assertThat(check().text()).contains("WARNING NOTHING_COMMITS",
                "several messages have failed. Cause: java.lang.IllegalStateException: sold out"));

        fixed = true;
        sender.put("ORDERS", Sender.text("good"));
        await().until(() -> port.getCommitted() == 1);
        assertThat(check().text()).contains("Passed:");
    }

    @Test
    @Tag("console")
    void anOrderedPortThatWaitsAtItsFirstMessagePassesUntilOthersWaitBehindIt() throws Exception {
        ListenerPortMXBean port = productionPort();
        sender.put("ORDERS", Sender.text("hopeless"));
        await().until(() -> port.getRolledBack() > 1);

        await().untilAsserted(() -> assertThat(check().text())
                .contains("NOTE RETRYING", "its condition is Retrying", "Passed:"));

        sender.put("ORDERS", Sender.text("good"));
        await().untilAsserted(() -> assertThat(check().text())
                .contains("WARNING NOTHING_COMMITS", "messages are queued behind its first", "Failed:"));
    }

    @Test
    @Tag("slow")
    void aPortThatHasWorkedFailsWhileItIsPaused() throws Exception {
        fixed = true;
        ListenerPortMXBean port = productionPort(spec -> {
            spec.setKeepOrder("false");
            spec.setOutageExceptions("java.lang.IllegalStateException");
        });
        sender.put("ORDERS", Sender.text("good"));
        await().until(() -> port.getCommitted() == 1);
        await().until(() -> check().passed());

        fixed = false;
        sender.put("ORDERS", 10, i -> Sender.text("order " + i));

        CheckReport paused = await().until(this::check, report -> report.text().contains("its condition is Paused"));
        assertThat(paused.text()).contains("WARNING PAUSED", "Failed: 0 errors and 1 warning");
    }

    @Test
    void aPortThatHasNeverReachedItsDatabaseFails() throws Exception {
        // as WildFly's pool reports it
        failure = body -> new IllegalStateException(new ResourceException("IJ000453: Unable to get managed connection",
                new SQLException("database \"shpo\" does not exist", "3D000")));
        productionPort();
        sender.put("ORDERS", Sender.text("good"));

        await().untilAsserted(() -> assertThat(check().text()).contains("WARNING NOTHING_COMMITS", "shpo"));
    }

    @Test
    void aPortWhoseFirstCommitFailsFails() throws Exception {
        fixed = true;
        database = standIn(XAResource.class, (self, method, arguments) -> switch (method.getName()) {
            case "prepare" -> throw new XAException(XAException.XAER_RMFAIL);
            case "isSameRM", "equals", "setTransactionTimeout" -> false;
            default -> null;
        });
        productionPort();
        sender.put("ORDERS", Sender.text("good"));

        await().untilAsserted(() -> assertThat(check().text()).contains("WARNING NOTHING_COMMITS",
                "its commits fail. Cause: prepare refused", "max_prepared_transactions"));
    }

    @Test
    void aListThatMatchesEveryFailureFailsAndAMisspeltClassIsNoted() throws Exception {
        productionPort(spec -> spec.setPoisonExceptions(
                "jakarta.ejb.EJBException,java.text.ParseExeption,java.lang.ArithmeticException,state:23505"));

        assertThat(check().text()).contains("WARNING EVERY_FAILURE_IS_POISON", "lists jakarta.ejb.EJBException",
                "NOTE UNKNOWN_EXCEPTION", "cannot load java.text.ParseExeption", "0 errors and 1 warning")
                .doesNotContain("ArithmeticException", "state:23505");
    }

    @Test
    void aBackoutQueueOfTwoQueuesIsNotedOnce() throws Exception {
        productionPort();
        productionPort(spec -> spec.setListenerPort("LP.SECOND"));
        stoppedPort("REFUNDS");
        stoppedPort("RETURNS");

        await().untilAsserted(() -> assertThat(check().text()).containsOnlyOnce("SHARED_BACKOUT_QUEUE")
                .contains("NOTE SHARED_BACKOUT_QUEUE, queue SHARED on QM1", "of LP.REFUNDS, LP.RETURNS back out"));
    }

    @Test
    void twoPortsOnOneQueueAreNotedOnce() throws Exception {
        productionPort();
        productionPort(spec -> spec.setListenerPort("LP.SECOND"));
        stoppedPort("REFUNDS");

        assertThat(check().text()).containsOnlyOnce("NOTE SEVERAL_READERS, queue ORDERS on ")
                .contains("the ports LP.ORDERS and LP.SECOND read it");
    }

    @Test
    void aStopOrStartThatWasNotSavedSaysSoAndFailsTheCheck() throws Exception {
        Path state = directory.resolve("state");
        adapter.setStateDirectory(Files.createFile(state).toString());
        activate("ORDERS", spec -> {
            spec.setStateRetention("OPERATOR");
            spec.setInitialState("STOPPED");
        });
        String unsaved = ": its state is not saved yet, so a restart may undo it";

        assertThat(console.send("POST /ports/LP.ORDERS/start")).startsWith("200").contains("is now started" + unsaved);
        assertThat(rules()).contains("STATE_NOT_KEPT");
        assertThat(Ports.port("LP.ORDERS").getStatus().get(PortStatus.PLAIN_PROBLEM)).endsWith("Exception");
        assertThat(console.send("POST /ports/LP.ORDERS/stop")).startsWith("200").contains("is now stopped" + unsaved);

        Files.delete(state);
        assertThat(console.send("POST /ports/LP.ORDERS/start")).contains("is now started\"");
    }

    @Test
    void aJournalThatDoesNotOpenFailsIt() throws Exception {
        productionPort();
        console.close();
        Files.writeString(directory.resolve("own/journal.mv.db"), "damaged");
        startConsole();

        assertThat(rules()).contains("JOURNAL_UNAVAILABLE");
        assertThat(check().text()).contains("journal.mv.db is damaged");
    }

    @Test
    void theQueueIsReadAsItIsNow() throws Exception {
        productionPort();
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(3)\nALTER QLOCAL(BOQ) PUT(DISABLED)");
        assertThat(rules()).contains("WAITS_WITH_PUT_BACKS", "PLACE_REFUSES");

        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(1)");
        assertThat(check().passed()).isFalse();
    }

    @Test
    void thePortsOfAChannelAreAddedUpAndTheRemedyMakesThemFit() throws Exception {
        queueManager.mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1) MAXINST(20)");
        startedPort("ORDERS", 5);
        assertThat(rules()).doesNotContain("CHANNEL_TOO_SMALL");
        activate("REFUNDS", spec -> {
            spec.setMaximumSessions("10");
            spec.setEngine("BACKSTOP");
            spec.setInitialState("STOPPED");
        });

        String remedy = "ALTER CHANNEL('SYSTEM.DEF.SVRCONN') CHLTYPE(SVRCONN) MAXINST(24)";
        assertThat(check().text()).containsOnlyOnce("WARNING CHANNEL_TOO_SMALL, channel SYSTEM.DEF.SVRCONN at ")
                .contains("2 ports need up to 24 channel instances", "has MAXINST(20)", remedy);

        queueManager.mqsc(remedy);
        assertThat(rules()).doesNotContain("CHANNEL_TOO_SMALL");
    }

    @Test
    void aChannelThatMayNotBeDisplayedIsListedWithTheNeedAndFailsNothing() throws Exception {
        productionPort();
        queueManager.faults().fail(Verb.MQOPEN, "SYSTEM.ADMIN.COMMAND.QUEUE", CMQC.MQRC_NOT_AUTHORIZED);

        CheckReport report = check();

        assertThat(report.passed()).as(report.text()).isTrue();
        assertThat(report.text()).contains("may not display the channel", "1 port needs up to 1",
                "DISPLAY CHANNEL('SYSTEM.DEF.SVRCONN') MAXINST MAXINSTC SHARECNV");
    }

    @Test
    void aQueueManagerThatIsAwayFailsTheCheckAndNoDefaultIsTakenForAQueuesAttribute() throws Exception {
        productionPort();
        network.close();

        assertThat(rules()).contains("NO_ANSWER").doesNotContain("NO_BACKOUT_QUEUE", "NO_DEAD_LETTER_QUEUE");
    }

    @Test
    void aServerWithoutPortsAndAStoppedPortBothFail() throws Exception {
        assertThat(rules()).contains("NO_PORTS");

        productionPort().stop("olga");
        Ports.awaitState("LP.ORDERS", "STOPPED");
        assertThat(rules()).contains("NOT_DELIVERING");
    }

    @Test
    void theRouteAcceptsNamedRulesAndRefusesUnknownOnes() throws Exception {
        startedPort("ORDERS", 5);

        assertThat(console.send("GET /check?accept=OUTAGE_MOVES_ALL"))
                .startsWith("200 {\"passed\":false,\"errors\":0,\"warnings\":1,");
        assertThat(console.send("GET /check?scope=fleet&accept=OUTAGE_MOVES_ALL,RECONNECTION_ENDS"))
                .startsWith("200 {\"passed\":true,").contains("\"accepted\":true", "the journal is not shared");
        assertThat(console.send("GET /check?accept=OUTAGE")).startsWith("400").contains("there is no rule 'OUTAGE'");
    }

    @Test
    void thePageShowsEachFindingAsText() throws Exception {
        activate("ORDERS", spec -> spec.setListenerPort("<b>orders"));
        Ports.awaitState("<b>orders", "STARTED");
        Http http = Http.get("/check", null).as(Http.OPERATOR);

        Templates.send(http.response(), new View("check", new CheckServlet.Page(Visit.of(http.request()), check())));

        assertThat(http.body.toString()).contains("Port &lt;b&gt;orders", "STOPS_AT_FIRST_FAILURE", "Not checked",
                "Failed: 0 errors").doesNotContain("<b>orders");
    }

    private ListenerPortMXBean productionPort() throws ResourceException {
        return productionPort(spec -> { });
    }

    private ListenerPortMXBean productionPort(Consumer<BackstopActivationSpec> more) throws ResourceException {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        activate("ORDERS", spec -> {
            spec.setProfile("production");
            spec.setStateRetention("NONE");
            more.accept(spec);
        });
        return Ports.awaitState("LP.ORDERS", "STARTED");
    }

    private static <T> T standIn(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private CheckReport check() {
        return Check.run(console.fleet, false, Set.of());
    }

    private List<String> rules() {
        CheckReport report = check();
        assertThat(report.passed()).isFalse();
        return report.findings().stream().map(CheckFinding::rule).toList();
    }
}
