// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.SavedSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Consoles that share one PostgreSQL database. Needs PostgreSQL's programs. */
@Tag("console")
class FleetTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    @TempDir
    private Path directory;
    private final List<TestServer> servers = new ArrayList<>();
    private TestServer one;
    private TestServer two;
    private FakePort onOne;
    private FakePort onTwo;

    @BeforeEach
    void startTwoServers() throws Exception {
        one = start("one");
        two = start("two");
        onOne = one.deploy("lp/orders", 30);
        onTwo = two.deploy("lp/orders", 12);
        for (TestServer server : servers) {
            await().until(() -> server.fleet.view().ports().get(0).servers() == 2);
        }
    }

    private TestServer start(String name) {
        TestServer server = TestServer.start(name, POSTGRES, directory);
        servers.add(server);
        return server;
    }

    @AfterEach
    void stopServers() {
        servers.forEach(TestServer::close);
    }

    @Test
    void aPortHasOneRowWithSummedFiguresAndTheWorstState() throws Exception {
        onTwo.with("StoppedBy", "POISON").with("Reason", "after <3> failed deliveries").with("State", "STOPPED");

        await().untilAsserted(() -> assertThat(one.overview()).containsOnlyOnce("data-port=\"lp/orders\"")
                .contains("2 servers.", "data-state=\"Stopped\"", ">1 of 2<", "42 commits", "<title>1 stopped",
                        "Stopped by a message at maximumRetries, on two", "data-action=\"stop-everywhere\"")
                .doesNotContain("data-action=\"stop\""));
        await().untilAsserted(() -> assertThat(one.page("lp/orders"))
                .contains("<dd>42</dd>", "Stop on one", "Start on two", "after &lt;3&gt; failed deliveries"));
        assertThat(one.send("GET /fleet/ports")).contains("\"servers\":2,\"started\":1", "\"committed\":42");
        assertThat(one.send("GET /fleet/ports/lp/orders")).contains("\"server\":\"one\"", "\"stoppedBy\":\"POISON\"");
    }

    @Test
    void thePageShowsAChangeThatIsPendingOnlyOnAnotherServer() {
        List.of(onOne, onTwo).forEach(port ->
                port.with("forecast", new OpenForecast("Moved.", "flow", -1, 0, 0, -1, 900, "", 0)));
        onOne.with("savedSettings", new SavedSettings(List.of(), "", ""));
        onTwo.with("savedSettings",
                new SavedSettings(List.of(new SavedSettings.SavedValue("retryFor", "7200", "900", "seconds")), "", ""));

        await().untilAsserted(() -> assertThat(one.page("lp/orders"))
                .contains("Saved, but not yet active on two", "7200 seconds", "data-action=\"apply\""));
    }

    @Test
    void theOverviewShowsAnInvalidSavedValueOfAnotherServersPort() throws Exception {
        two.deploy("refunds", 0).with("savedSettings", new SavedSettings(List.of(), "retryFor=30m is invalid", ""));

        await().untilAsserted(() -> assertThat(one.overview()).contains("saved settings: retryFor=30m"));
    }

    @Test
    void savedSettingsAreAppliedInTurnAndNoFurtherThanTheFirstRefusal() {
        List.of(onOne, onTwo).forEach(port -> port.with("applySettings", "Applied."));
        onTwo.refusal = new IllegalStateException("The former values were restored.");

        assertThat(one.send("POST /apply-settings?port=lp/orders")).startsWith("409")
                .contains("on two: The former values were restored.", "Not tried: one.");
        assertThat(onOne.asked).noneMatch(call -> call.startsWith("applySettings"));
        assertThat(two.send("POST /apply-settings?port=lp/orders&server=one")).startsWith("200");
        assertThat(one.send("POST /apply-settings?port=lp/orders&scope=server")).startsWith("200");
        assertThat(two.send("POST /apply-settings?port=lp/orders&scope=server")).startsWith("409");

        onTwo.refusal = null;
        assertThat(one.send("POST /apply-settings?port=lp/orders")).startsWith("200")
                .containsSubsequence("on two: Applied.", "on one: Applied.");
        assertThat(one.send("POST /apply-settings?port=other")).startsWith("404");
    }

    @Test
    void aStopCoversAllServersOrTheChosenOneAndSaysWhich() {
        assertThat(one.send("POST /ports/lp/orders/stop?server=two")).startsWith("200")
                .contains("lp/orders is now stopped on two.");
        assertThat(List.of(one.state("lp/orders"), two.state("lp/orders"))).containsExactly("STARTED", "STOPPED");
        assertThat(onTwo.asked).filteredOn(call -> call.startsWith("stop")).singleElement().asString()
                .contains(Http.OPERATOR.user());

        assertThat(two.send("POST /ports/lp/orders/stop-everywhere")).startsWith("200")
                .contains("lp/orders is now stopped on one and two.", "server that starts later");
        assertThat(one.state("lp/orders")).isEqualTo("STOPPED");

        assertThat(one.send("POST /start-ports?port=lp/orders&everywhere=true")).startsWith("200");
        assertThat(List.of(one.state("lp/orders"), two.state("lp/orders"))).containsOnly("STARTED");

        assertThat(one.send("POST /ports/lp/orders/stop?scope=server")).contains("\"lp/orders is now stopped\"");
        assertThat(two.state("lp/orders")).isEqualTo("STARTED");
    }

    @Test
    void anActionThatSaysNeitherWhereNorForWhomIsRefusedUntilOneServerIsLeft() {
        List<String> actions = List.of("POST /ports/lp/orders/stop", "POST /ports/lp/orders/start",
                "POST /stop-ports?port=lp/orders", "POST /start-ports?port=lp/orders", "POST /jobs/resend?all=true",
                "POST /jobs/delete?all=true&dryRun=true", "GET /failed-messages/export?all=true");
        await().until(() -> one.notice("GET /ports") != null);

        assertThat(actions).allSatisfy(action -> assertThat(one.send(action)).startsWith("409")
                .contains("There are 2 servers", "scope=server"));
        assertThat(one.send("POST /ports/lp/orders/stop?scope=server&server=two")).startsWith("400");
        assertThat(one.send("POST /ports/lp/orders/stop?scope=fleet")).startsWith("400");
        assertThat(List.of(one.state("lp/orders"), two.state("lp/orders"))).containsOnly("STARTED");
        assertThat(one.send("POST /jobs/resend?all=true&scope=server")).doesNotContain("There are");
        assertThat(one.send("POST /jobs/resend?group=g")).as("both have the same ports").doesNotContain("There are");

        two.close();
        // as if "one" had crashed before this run
        POSTGRES.sql("update backstop_server set name = 'one', has_left = false, seen_at = seen_at - interval '1 hour' "
                + "where name = 'two'");

        await().until(() -> one.notice("GET /ports") == null
                && one.fleet.lastKnownServers().servers().stream().allMatch(server -> server.name().equals("one")));
        assertThat(actions).allSatisfy(action -> assertThat(one.send(action)).doesNotContain("There are"));
    }

    @Test
    void anAnswerForOneServerNamesItWhileThereAreOthers() {
        for (String verb : List.of("stop", "start")) {
            String notice = "This covers only the server two, of 2 servers. To cover all, use: " + verb + "-everywhere";
            await().untilAsserted(() -> {
                assertThat(two.notice("POST /ports/lp/orders/" + verb + "?scope=server")).isEqualTo(notice);
                assertThat(two.notice("POST /" + verb + "-ports?port=lp/orders&scope=server")).isEqualTo(notice);
            });
        }
        await().untilAsserted(() -> assertThat(one.notice("GET /ports")).contains("only the server one", "use: fleet"));
        assertThat(one.notice("POST /ports/lp/orders/stop?server=one")).isNull();
        assertThat(one.notice("POST /stop-ports?port=lp/orders&everywhere=true")).isNull();

        two.close();

        await().until(() -> one.notice("GET /ports") == null);
    }

    @Test
    void aFleetWideStopHoldsForALaterServerUntilItIsLifted() throws Exception {
        one.send("POST /ports/lp/orders/stop-everywhere");
        TestServer three = start("three");
        three.deploy("lp/orders", 0);
        await().until(() -> three.state("lp/orders").equals("STOPPED"));
        assertThat(three.page("lp/orders")).contains("<b>Stopped everywhere</b>");

        await().until(() -> one.send("POST /ports/lp/orders/start?server=three").startsWith("200"));
        await().until(() -> two.fleet.view().ports().get(0).started() == 1);
        assertThat(three.state("lp/orders")).as("the stop acts once").isEqualTo("STARTED");

        one.send("POST /ports/lp/orders/start-everywhere");
        TestServer four = start("four");
        four.deploy("lp/orders", 0);
        await().until(() -> one.fleet.view().ports().get(0).started() == 4);
        assertThat(four.fleet.view().ports().get(0).stoppedEverywhere()).isEmpty();
    }

    @Test
    void aSilentServerIsShownAsGoneAndObeysWhenItIsBack() throws Exception {
        POSTGRES.cut("two", true);
        await().until(() -> !two.fleet.view().problem().isEmpty());
        POSTGRES.sql("update backstop_server set seen_at = seen_at - interval '1 minute' where name = 'two'");

        await().untilAsserted(() -> assertThat(one.overview()).contains("1 server, 1 gone.", "30 commits"));
        assertThat(one.page("lp/orders")).contains(">Gone<", "Started when last seen");
        assertThat(one.send("POST /ports/lp/orders/stop?server=two")).startsWith("409").contains("two has gone");
        assertThat(one.send("POST /ports/lp/orders/stop-everywhere")).contains("Gone, and not reached: two.");

        POSTGRES.cut("two", false);
        await().until(() -> two.state("lp/orders").equals("STOPPED"));
    }

    @Test
    void aServerThatShutsDownIsShownSoUntilItRunsAgain() {
        two.close();
        await().untilAsserted(() -> assertThat(one.send("GET /fleet/servers")).contains("\"LEFT\""));

        start("two");

        await().untilAsserted(() -> assertThat(one.fleet.view().servers())
                .extracting(FleetServer::name, FleetServer::answers)
                .containsExactly(tuple("one", true), tuple("two", true)));
    }

    @Test
    void aPortThatOnlyAnotherServerHasIsShownAndStopped() throws Exception {
        two.deploy("refunds", 7);

        await().untilAsserted(() -> assertThat(one.overview()).contains("data-port=\"refunds\"", "Q.refunds"));
        assertThat(one.page("refunds")).contains("Stop on two", "port/messages?name=refunds");
        assertThat(one.send("POST /jobs/resend?group=g")).startsWith("409").contains("scope=fleet");
        assertThat(one.send("POST /ports/refunds/stop?scope=server")).startsWith("404")
                .contains("it is on two. Name a server");
        assertThat(two.state("refunds")).isEqualTo("STARTED");
        assertThat(one.send("POST /ports/refunds/stop-everywhere")).startsWith("200");
        assertThat(two.state("refunds")).isEqualTo("STOPPED");
    }

    @Test
    void aRefusalOrAnUnknownNameIsNoSuccess() {
        assertThat(one.send("POST /ports/typo/stop-everywhere")).startsWith("404");
        assertThat(one.send("POST /ports/lp/orders/stop?server=typo")).startsWith("404").contains("No server typo");
        assertThat(one.send("POST /ports/lp/orders/stop?server=")).startsWith("400");
        assertThat(onOne.asked).isEmpty();
        onTwo.refusal = new IllegalStateException("its application has ended");

        assertThat(one.send("POST /ports/lp/orders/stop-everywhere")).startsWith("409")
                .contains("Not done on two: its application has ended.", "lp/orders is now stopped on one.");
    }

    @Test
    void withTheDatabaseDownEachServerShowsAndStopsItsOwnPorts() throws Exception {
        POSTGRES.stop();
        try {
            await().untilAsserted(() -> assertThat(one.overview())
                    .contains("Only the server <bdi>one</bdi> is shown", "data-server=\"one\""));
            assertThat(one.page("lp/orders")).contains("Only the server", "<dd>30</dd>");
            assertThat(one.send("POST /ports/lp/orders/stop-everywhere")).startsWith("409")
                    .contains("Nothing was changed");
            assertThat(one.send("POST /ports/lp/orders/stop?server=one")).startsWith("200");
            assertThat(one.state("lp/orders")).isEqualTo("STOPPED");
            assertThat(one.send("POST /ports/lp/orders/start?scope=server")).startsWith("200");
            assertThat(one.notice("POST /ports/lp/orders/stop")).contains("only the server one", "own address");
            assertThat(one.state("lp/orders")).isEqualTo("STOPPED");
            assertThat(one.send("GET /jobs")).startsWith("200 {\"jobs\":[],\"problem\":\"The journal is unavailable");
            assertThat(one.notice("GET /jobs")).contains("The list is incomplete", "The journal is unavailable");
        } finally {
            POSTGRES.start();
        }
        await().untilAsserted(() -> assertThat(two.send("GET /fleet/ports")).contains("\"servers\":2,\"started\":1"));
        await().until(() -> one.notice("GET /jobs") == null);
    }
}
