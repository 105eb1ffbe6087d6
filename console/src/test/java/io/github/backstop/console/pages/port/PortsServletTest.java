// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.FakeMembers;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.StatusDetails;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortsServletTest {

    private static Journal journal;

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final PortsServlet page = new PortsServlet();
    private FailureServices failures;

    @BeforeAll
    static void openJournal(@TempDir Path directory) {
        journal = Journal.inDirectory(directory, MBeanServerFactory.newMBeanServer());
        await().until(() -> journal.status().available());
    }

    @AfterAll
    static void closeJournal() {
        journal.close();
    }

    @BeforeEach
    void inject(@TempDir Path directory) {
        failures = new FailureServices(MBeanServerFactory.newMBeanServer(), journal, directory, Instant::now);
        page.ports = new Ports(server);
        page.journal = journal;
        page.rows = new PortRows(page.ports, new PortActivity(), failures.messages(),
                new Fleet(server, journal.database()));
    }

    @AfterEach
    void closeIndex() {
        failures.close();
    }

    @Test
    void showsWhoStoppedAPortWhyAndWhatHappensNext() throws Exception {
        new FakePort("LP.ORDERS", "STOPPED").with("StoppedBy", "POISON").with("Reason", "after 3 failed deliveries")
                .with("LastFailedMessageId", "ID:4711").with("LastFailedDeliveryCount", 3)
                .with("LastFailure", "java.io.IOException: disk").in(server);

        assertThat(get("")).contains("<!DOCTYPE html>", "Stopped by a message at maximumRetries",
                "after 3 failed deliveries", "stops again if the same message fails again", "ID:4711", "delivery 3",
                "java.io.IOException: disk");
    }

    @Test
    void offersNoActionOnAMessageThatThePortCannotReach() throws Exception {
        new FakePort("LP", "STOPPED").with("StoppedBy", "POISON").with("LastFailedMessageId", "ID:4711")
                .withStatus("traits", "MESSAGE_OUT_OF_REACH").in(server);
        Http http = Http.get("/port", null).parameter("name", "LP").as(Http.OPERATOR);

        page.doGet(http.request(), http.response());

        assertThat(http.body.toString()).contains("own tools if it is still there", "history?messageId=ID")
                .doesNotContain("data-message", "port/message?");
    }

    @Test
    void aLostMembersErrorStandsOnceOnItsPortsPage() throws Exception {
        new FakePort("LP", "STARTED").with("Problem", "member QM2 at b(1414) is not read: <b>no answer").in(server);
        FakeMembers.register(server, "LP");
        Http http = Http.get("/port", null).parameter("name", "LP").as(Http.OPERATOR);

        page.doGet(http.request(), http.response());

        assertThat(http.body.toString()).contains("member QM2 at b(1414) is not read<").containsOnlyOnce("no answer");
    }

    @Test
    void advisesToMakeRoomOnlyWhereNoQueueTookTheMessage() throws Exception {
        new FakePort("LP.ORDERS", "STOPPED").with("StoppedBy", "CONSUMER_FAILED").with("Reason", "2035").in(server);

        assertThat(get("")).contains("Stopped, as it cannot read its queue", "2035", "Remove the cause")
                .doesNotContain("has room for");
    }

    @Test
    void aPortThatRestartsByItselfNeedsNoStartAndCanBeStopped() throws Exception {
        new FakePort("LP.ORDERS", "STOPPED").with("StoppedBy", "NO_PLACE_FOR_MESSAGE")
                .with("NextAttempt", "2026-01-31T08:00:00Z").in(server);

        assertThat(get("")).contains("resumes once the cause is fixed").doesNotContain("Then start the port");
        assertThat(new Ports(server).signals().get(0).view().mayStop()).isTrue();
    }

    @Test
    void escapesEverythingThatComesFromAPort() throws Exception {
        String attack = "\"><script>alert('x')</script>&";
        new FakePort(attack, attack).with("StoppedBy", attack).with("Reason", attack).with("Application", attack)
                .with("Destination", attack).with("StateSince", attack).with("LastFailedMessageId", attack)
                .with("LastFailure", attack).with("LastFailureTime", attack).with("Settings", Map.of(attack, attack))
                .with("Cluster", attack).in(server);

        assertThat(get("/ports")).doesNotContain("<script").contains("&gt;&lt;script&gt;alert(",
                "data-port=\"&#34;>&lt;script>alert(&#39;x&#39;)");
    }

    @Test
    void aPortThatStopsWithOthersSaysSoAndIsStartedEverywhereToo() throws Exception {
        new FakePort("alone", "STOPPED").with("StoppedBy", "POISON").in(server);
        assertThat(get("")).doesNotContain("everywhere", "other servers");
        new FakePort("orders", "STOPPED").with("StoppedBy", "MEMBER").with("Cluster", "member payara2, topic T: "
                + "connected").with("Reason", "payara1 was stopped (POISON): no stock").in(server);

        assertThat(get("")).contains("Stopped with its cluster, by another server", "payara1 was stopped (POISON)",
                "Stops with other servers: member payara2, topic T: connected",
                "aria-label=\"Start everywhere orders\">", "aria-label=\"Stop everywhere orders\">");
    }

    @Test
    void offersOnlyTheActionsThatFitTheState() throws Exception {
        new FakePort("running", "STARTED").in(server);
        new FakePort("waiting", "STOPPED").with("StoppedBy", "OPERATOR").in(server);

        assertThat(get("/ports")).contains("aria-label=\"Start running\" disabled", "aria-label=\"Stop running\">",
                "aria-label=\"Start waiting\">", "aria-label=\"Stop waiting\" disabled");
    }

    @Test
    void aPortWhoseFirstStartIsUnderWayIsStartingAndNotStopped() throws Exception {
        new FakePort("new", "STOPPED").with("Reason", "it is being started for the first time").in(server);

        assertThat(get("/ports")).contains("badge changing", "data-state=\"Starting\"",
                "it is being started for the first time", "aria-label=\"Start new\" disabled",
                "aria-label=\"Stop new\">");
    }

    @Test
    void portsThatNeedAnOperatorComeFirst() throws Exception {
        new FakePort("a", "STARTED").in(server);
        new FakePort("b", "STOPPED").with("StoppedBy", "OPERATOR").in(server);
        new FakePort("c", "RECOVERING").in(server);
        new FakePort("d", "STOPPED").with("StoppedBy", "POISON").in(server);

        assertThat(get("/ports")).contains("4 ports: 2 stopped, 1 recovering, 1 started")
                .containsSubsequence("data-port=\"d\"", "data-port=\"c\"", "data-port=\"b\"", "data-port=\"a\"");
    }

    @Test
    void theFooterNamesVersionAndCommit() throws Exception {
        assertThat(get("")).containsPattern("<footer[^>]*>Backstop \\d\\S+ \\(commit ([0-9a-f]{12}|unknown)");
    }

    @Test
    void theSummaryCountsOnlyWhatThereIs() throws Exception {
        FakePort first = new FakePort("a", "STARTED").in(server);
        assertThat(get("/ports")).contains(">1 port, started<");
        first.with("State", "STOPPED").with("StoppedBy", "POISON");
        assertThat(get("/ports")).contains(">1 port, stopped<");
        FakePort second = new FakePort("b", "RECOVERING").in(server);
        assertThat(get("/ports")).contains(">2 ports: 1 stopped, 1 recovering<");
        first.with("State", "STARTED").with("StoppedBy", "");
        assertThat(get("/ports")).contains(">2 ports: 1 recovering, 1 started<");
        second.with("State", "STARTED");
        assertThat(get("/ports")).contains(">2 ports, all started<");
    }

    @Test
    void saysOnceThatAnOperatorStoppedIt() throws Exception {
        new FakePort("a", "STOPPED").with("StoppedBy", "OPERATOR").with("Reason", "an operator stopped it").in(server);

        assertThat(get("/ports")).contains("Stopped by an operator")
                .doesNotContain("an operator stopped it", "<p></p>");
    }

    @Test
    void cutsLongTextsVisibly() throws Exception {
        String text = "disk ".repeat(240_000);
        new FakePort("a", "STOPPED").with("StoppedBy", "POISON").with("Reason", text).with("LastFailure", text)
                .with("LastFailedMessageId", "ID:1").with("Settings", Map.of("selector", text)).in(server);

        assertThat(get("/ports")).hasSizeLessThan(20_000)
                .contains("disk disk", "[cut here: 1196000 more characters]</pre>");
    }

    @Test
    void withoutPortsItSaysWhenOneAppears() throws Exception {
        assertThat(get("")).contains("No listener port runs in this server", "lines that start with <code>BSTP</code>");
    }

    @Test
    void aViewerSeesNoButtons() throws Exception {
        FakePort.full("orders").in(server);

        assertThat(get("/ports")).contains("data-action=\"start\"", "data-action=\"move\"");
        Http http = Http.get("/ports", null).as(Http.VIEWER);
        page.doGet(http.request(), http.response());
        assertThat(http.body.toString()).contains("orders").doesNotContain("data-action");
    }

    @Test
    void theWholeDeadLetterQueueIsOfferedOnlyToAUserOfAllPorts() throws Exception {
        FakePort.full("lp/own").in(server);
        Http http = Http.get("/port", null).parameter("name", "lp/own").parameter("tab", "DEAD_LETTER")
                .as(new Caller("paula", new PortRoles(List.of(), List.of("lp/own"))));

        page.doGet(http.request(), http.response());

        assertThat(http.body.toString()).contains("place=DEAD_LETTER").doesNotContain("dead-letters?");
        assertThat(get("/port", "name", "lp/own", "tab", "DEAD_LETTER")).contains("dead-letters?name=lp%2Fown");
    }

    @Test
    void aPortHasAPageWithItsHistoryAndWhereItsSettingsCameFrom() throws Exception {
        FakePort.full("lp/a b&c").in(server);

        assertThat(get("/ports")).contains("href=\"port?name=lp%2Fa+b%26c\"");
        Http http = Http.get("/port", null).parameter("name", "lp/a b&c").as(Http.OPERATOR);
        page.doGet(http.request(), http.response());
        assertThat(http.body.toString()).contains("data-part=\"port/state?name=lp%2Fa+b%26c\"", "Dead letters");
        assertThat(get("/port", "name", "lp/a b&c", "tab", "events"))
                .contains("BSTP0012W", "stopped after 3 failed deliveries");
        assertThat(get("/port", "name", "lp/a b&c", "tab", "settings")).contains("admin object", "How often.");
    }

    @Test
    void listsAndOpensMessagesAndOffersWhatFitsThePlace() throws Exception {
        FakePort.full("orders").in(server);

        assertThat(part("/port/messages", "BACKOUT")).contains("from REFUNDS");
        assertThat(part("/port/messages", "INPUT")).contains("ID:4711", "rolled back 3 times", "12 bytes",
                "data-action=\"move\"", "data-action=\"skip\"", "data-action=\"delete\"");
        assertThat(part("/port/messages", "BACKOUT")).contains("data-action=\"resend\"").doesNotContain("skip");
        assertThat(part("/port/message", "INPUT")).contains("two of them", "shop.NoStock: sold out", "Priority",
                "Failed at delivery 3");
    }

    @Test
    void whatThePortRefusesIsShownWhereItWasAskedFor() throws Exception {
        FakePort.full("orders").in(server).refusal = new IllegalStateException("MQRC_NOT_AUTHORIZED 2035");

        assertThat(part("/port/messages", "INPUT")).contains("class=\"problem\"", "MQRC_NOT_AUTHORIZED 2035");
        assertThat(get("/port/state")).contains("This server has no listener port");
    }

    @Test
    void aStalledPortAndOneWithAProblemSaySo() throws Exception {
        new FakePort("a", "STARTED").with("Problem", "slow \u202eabc").in(server);
        new FakePort("b", "STARTED").with("Stalled", true).with("Problem", "the bean <b> fails").in(server);

        assertThat(get("/ports")).containsSubsequence("Stalled", "bean &lt;b&gt; fails", "Problem", "\\u202eabc</bdi>");
        assertThat(get("/ports")).contains(">2 ports: 1 stalled, 1 with a problem<");
    }

    @Test
    void thePortsOwnAdviceIsTheNextStep() throws Exception {
        FakePort port = new FakePort("a", "STOPPED").with("StoppedBy", "ADAPTER_STOPPED");
        StatusDetails.of(new Fault("", Remedy.of("deploy the application again:", "asadmin disable shop"))
                .then(Remedy.run("asadmin enable shop"))).fields().forEach(port::withStatus);
        port.in(server);

        assertThat(get("/ports"))
                .containsSubsequence("<b>Next:</b>", "deploy the application again:", "<code>asadmin disable shop<",
                        "data-copy", "<code>asadmin enable shop<", "data-copy");
    }

    @Test
    void aViewerGetsNoBodyOfAWaitingMessage() throws Exception {
        FakePort port = FakePort.full("orders").in(server);
        Http http = Http.get("/port/message", null).parameter("name", "orders").parameter("id", "ID:4711")
                .as(Http.VIEWER);
        page.doGet(http.request(), http.response());

        assertThat(http.body.toString()).contains("Priority").doesNotContain("two of them");
        assertThat(port.asked).containsExactly("readMessage[INPUT, ID:4711, 0]");
    }

    @Test
    void anInvalidParameterIsExplained() throws Exception {
        assertThat(get("", "sort", "colour")).contains("\"Sort\" must be one of: state name");
    }

    @Test
    void aPausedPortShowsItsCauseAndNextAttemptAndNoLostConnection() throws Exception {
        FakePort port = FakePort.paused("orders").in(server);

        assertThat(List.of(get("/ports"), get("/port/state", "name", "orders"))).allSatisfy(html -> assertThat(html)
                .contains(">Paused<", "Paused by an outage", "SQLException: &lt;db&gt; refused",
                        "2026-01-02T03:05:05Z", "data-action=\"try-now\"", "data-action=\"dismiss-outage\"")
                .doesNotContain("Recovering", "last attempt failed"));
        port.with("NextAttempt", "").with("AttemptProblem", "2059");
        assertThat(get("/ports")).contains("running now", "The last attempt failed: <bdi>2059<");
    }

    @Test
    void aViewerSeesAPauseWithoutItsActions() throws Exception {
        FakePort.paused("orders").in(server);
        Http http = Http.get("/ports", null).as(Http.VIEWER);
        page.doGet(http.request(), http.response());

        assertThat(http.body.toString()).contains("Paused by an outage").doesNotContain("data-action");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/port", "/port/message"})
    void aLimitedViewerSeesTheClassButNotTheText(String path) throws Exception {
        rules.set("limit viewers");
        FakePort.full("orders").in(server);
        Http http = Http.get(path, null).parameter("name", "orders").parameter("id", "ID:4711").as(Http.VIEWER);
        page.doGet(http.request(), http.response());

        assertThat(http.body.toString()).contains("NoStock: (text hidden)").doesNotContain("sold out");
    }

    private String part(String servletPath, String place) throws Exception {
        Http http = Http.get(servletPath, null).parameter("name", "orders").parameter("place", place)
                .parameter("id", "ID:4711").as(Http.OPERATOR);
        page.doGet(http.request(), http.response());
        return http.body.toString();
    }

    private String get(String servletPath, String... parameters) throws Exception {
        Http http = Http.get(servletPath, null).as(Http.OPERATOR);
        for (int i = 0; i < parameters.length; i += 2) {
            http.parameter(parameters[i], parameters[i + 1]);
        }
        page.doGet(http.request(), http.response());
        return http.body.toString();
    }

    @Test
    void aDeliveryThatWaitsForRecoveryDoesNotBlameTheBean() throws Exception {
        new FakePort("a", "STARTED").with("Stalled", true).with("StalledBy", "BEAN").with("ActiveSessions", 1)
                .with("Problem", "recovery after a crash is waiting for database shop")
                .withStatus("waitsFor", "BEAN,RECOVERY").in(server);

        assertThat(List.of(get("/ports"), get("/port/state", "name", "a"))).allSatisfy(html -> assertThat(html)
                .contains("Waiting for transaction recovery", "database shop").doesNotContain("thread dump", " bean"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ports", "/port/state", "/port/messages", "/port/message"})
    void moveAndSkipKnowThatThePortKeepsTheOrder(String path) throws Exception {
        FakePort port = FakePort.full("orders").in(server);
        assertThat(part(path, "INPUT")).contains("data-action=\"skip\"").doesNotContain("data-ordered");

        port.withStatus("keepOrder", "true");
        assertThat(part(path, "INPUT")).contains("data-ordered");
    }
}
