// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.testing.FakeMembers;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.JournalEntries;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.port.management.OpenHistoryEntry;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortApiTest {

    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    @Test
    void listsThePortsWithTheirSettings() throws Exception {
        new FakePort("orders \"main\"", "STARTED").with("Delivered", 42L).with("MaximumRetries", 3)
                .with("Settings", Map.of("queueManager", "QM1")).in(API.server);

        assertThat(get("/ports").body.toString()).startsWith("{\"ports\":[{\"name\":\"orders \\\"main\\\"\",")
                .contains("\"delivered\":42", "\"maximumRetries\":3", "\"settings\":{\"queueManager\":\"QM1\"}");
    }

    @Test
    void listsTheWorstFirstAndAFailingPortAboveHealthyAndIdleOnes() throws Exception {
        new FakePort("a", "STARTED").in(API.server);
        new FakePort("b", "STOPPED").with("StoppedBy", "OPERATOR").in(API.server);
        new FakePort("c", "STARTED").with("Condition", "FAILING").in(API.server);
        FakePort.paused("d").in(API.server);
        FakePort.full("e").in(API.server);

        for (String scope : List.of("server", "fleet")) {
            assertThat(API.send(Http.get("/api", "/ports").parameter("fields", "name").parameter("scope", scope)
                    .header("Accept", "text/plain").as(Http.VIEWER)).body.toString()).endsWith("e\nd\nc\nb\na\n");
        }
    }

    @Test
    void aFailureNamesTheReleaseSoThatTheCommandCanTellItFromAProxys() throws Exception {
        assertThat(get("/ports/none").answered).containsKey("X-Backstop-Release");
    }

    @Test
    void listsOnlyTheFieldsThatAreWantedAndAsATableForPeople() throws Exception {
        FakePort.full("orders").in(API.server);
        Http http = Http.get("/api", "/ports").parameter("fields", "name,state,stoppedBy").header("Accept",
                "text/plain").as(Http.VIEWER);

        API.send(http);

        assertThat(http.body).hasToString("name    state    stoppedBy\norders  STOPPED  POISON\n");
    }

    @Test
    void aTableKeepsTheEndOfAPortsReasonWhereItsCauseIs() throws Exception {
        String text = "could not connect: " + "x".repeat(200);
        new FakePort("orders", "RECOVERING").with("Reason", text + " MQRC_NOT_AUTHORIZED 2035").in(API.server);
        FakePort.paused("paused").with("PauseCause", text + " refused").in(API.server);

        Http http = API.send(Http.get("/api", "/ports").parameter("fields", "name,reason,pauseCause")
                .header("Accept", "text/plain").as(Http.OPERATOR));

        assertThat(http.body.toString()).contains(text + " MQRC_NOT_AUTHORIZED 2035", text + " refused");
    }

    @Test
    void cutsLongTextsVisiblyAndNeverBetweenTheHalvesOfACharacter() throws Exception {
        String text = "x" + "\uD83D\uDCA3".repeat(600_000);
        new FakePort("orders", "STOPPED").with("StoppedBy", "POISON").with("LastFailure", text).in(API.server);

        assertThat(get("/ports").body.toString()).hasSizeLessThan(10_000)
                .contains("\uD83D\uDCA3 ... [cut here: 1196002 more characters]\"");
    }

    @Test
    void tellsWhyAMessageFailed() throws Exception {
        FakePort.full("lp/orders").in(API.server);

        Http http = get("/ports/lp/orders/failures/ID:4711");

        assertThat(http.status).isEqualTo(200);
        assertThat(http.body.toString()).contains("\"messageId\":\"ID:4711\"", "\"deliveryCount\":3",
                "\"cause\":\"shop.NoStock: sold out\"", "\"times\":[\"2026-01-02T03:04:05Z\"]");
    }

    @Test
    void aCauseThatThePortForgotComesFromTheJournal() throws Exception {
        FakePort.full("LP.ORDERS").with("Failure", null).in(API.server);
        new JournalEntries(API.journalServer, Clock.systemUTC()).failed(new MessageKey("ID:9", ""), 2, "ledger closed");
        API.journal.flush();

        assertThat(get("/ports/LP.ORDERS/failures/ID:9").body.toString()).contains("ledger closed");
        assertThat(get("/ports/LP.ORDERS/messages/ID:9?place=BACKOUT").body.toString()).contains("ledger closed");
    }

    @Test
    void aListThatIsCutAfterOneMessageSaysSoInTheSingular() {
        assertThat(ListNotice.uncounted(1))
                .isEqualTo(ProgressHeaders.notice("Showing the first message; there may be more."));
    }

    @Test
    void aListOfMessagesNamesTheMemberThatItLeavesOut() throws Exception {
        FakePort.full("orders").in(API.server);
        FakeMembers.register(API.server, "orders");

        assertThat(get("/ports/orders/messages").answered.get(ProgressHeaders.NOTICE))
                .contains("incomplete", "member QM2").doesNotContain("QM1");
    }

    @Test
    void whatIsNotThereIsNotFound() throws Exception {
        new FakePort("orders", "STARTED").in(API.server);

        assertThat(get("/ports/orders/failures/ID:1").body).hasToString(
                "{\"message\":\"port orders does not know that message ID:1 has failed\"}");
        for (String path : new String[] {"/ports/orders/failures/ID:1", "/ports/nope/failures/ID:1", "/ports/nope",
            "/ports/orders/messages/ID:1", "/ports/nope/messages", "/ports/nope/history", "/other", null}) {
            assertThat(get(path).status).as(path).isEqualTo(404);
        }
        for (String path : new String[] {"/ports/nope/stop", "/ports/orders/eat", "/ports/start", "/start", null}) {
            assertThat(post(path).status).as(path).isEqualTo(404);
        }
    }

    @Test
    void startsAndStopsThePortThatThePathNamesInTheCallersName() throws Exception {
        FakePort orders = new FakePort("lp/orders", "STOPPED").with("StoppedBy", "OPERATOR").in(API.server);

        Http http = post("/ports/lp/orders/start");
        assertThat(http.status).isEqualTo(200);
        assertThat(http.body).hasToString("{\"message\":\"lp/orders is now stopped\"}");
        assertThat(post("/ports/lp/orders/stop").status).isEqualTo(200);

        assertThat(orders.asked).containsExactly("start[alice at 192.0.2.7]", "stop[alice at 192.0.2.7]");
    }

    @Test
    void startsAndStopsOnAllServersInTheCallersName() throws Exception {
        FakePort orders = new FakePort("lp/orders", "STOPPED").with("StoppedBy", "MEMBER").with("Reason",
                "payara1 was stopped (POISON): no stock").in(API.server);

        assertThat(post("/ports/lp/orders/start-everywhere").body.toString()).contains("lp/orders is now stopped: "
                + "payara1 was stopped");
        assertThat(post("/ports/lp/orders/stop-everywhere").status).isEqualTo(200);

        assertThat(orders.asked).containsExactly("startEverywhere[alice at 192.0.2.7]",
                "stopEverywhere[alice at 192.0.2.7]");
    }

    @Test
    void handlesOneMessageInTheCallersName() throws Exception {
        FakePort orders = FakePort.full("lp/orders").in(API.server);

        assertThat(post("/ports/lp/orders/messages/ID:4711/move").body)
                .hasToString("{\"message\":\"message ID:4711 was handled\"}");
        Http http = Http.post("/api", "/ports/lp/orders/messages/ID:4711/skip").parameter("place", "INPUT")
                .as(Http.OPERATOR);
        API.send(http);

        assertThat(orders.asked).containsExactly("handleMessage[move, , ID:4711, alice at 192.0.2.7]",
                "handleMessage[skip, INPUT, ID:4711, alice at 192.0.2.7]");
    }

    @Test
    void showsBodiesToOperatorsAndDoesNotEvenAskForThemOtherwise() throws Exception {
        FakePort orders = FakePort.full("orders").in(API.server);

        Http http = Http.get("/api", "/ports/orders/messages/ID:4711").as(Http.VIEWER).parameter("body", "9000");
        API.send(http);
        assertThat(http.body.toString()).contains("\"bodyShown\":false", "\"cause\":\"shop.NoStock: (text hidden)\"");
        assertThat(get("/ports/orders/messages/ID:4711").body.toString()).contains("\"body\":\"two of them\"");

        assertThat(orders.asked).containsExactly("readMessage[, ID:4711, 0]", "readMessage[, ID:4711, 4000]");
    }

    @Test
    void aPortThatRefusesAnswersConflictWithItsWords() throws Exception {
        new FakePort("orders", "STOPPING").in(API.server).refusal = new IllegalStateException("still stopping");

        Http http = post("/ports/orders/start");

        assertThat(http.status).isEqualTo(409);
        assertThat(http.body).hasToString("{\"message\":\"still stopping\"}");
        assertThat(get("/ports/orders/messages").status).isEqualTo(409);
    }

    @Test
    void aPortWhoseSettingsAreWrongDoesNotStartAndSaysWhy() throws Exception {
        new FakePort("orders", "STOPPED").with("StoppedBy", "CONFIGURATION")
                .with("Reason", "maximumRetries=-5: -1 or more").in(API.server);

        Http http = post("/ports/orders/start");

        assertThat(http.status).as("so that a script can tell").isEqualTo(409);
        assertThat(http.body).asString().contains("did not start", "maximumRetries=-5: -1 or more");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lp/messages", "lp/failures", "lp/dead-letters", "lp/stop", "a b+c;d%e{f}", "注文"})
    void anyPortNameCanBeStoppedAndRead(String name) throws Exception {
        FakePort.full(name).in(API.server);
        String path = "/ports/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20")
                .replace("%2F", "/");

        assertThat(post(path + "/stop").body.toString()).contains(name + " is now stopped");
        assertThat(get(path + "/history").body.toString()).contains("BSTP0012W");
    }

    @Test
    void aPortMayBeNamedLikeAnAction() throws Exception {
        FakePort.full("lp/stop").in(API.server);

        assertThat(ApiRuntime.json(get("/ports/lp/stop")).getString("name")).isEqualTo("lp/stop");
    }

    @Test
    void aSelectionStartsDespiteARefusalButNotWithAnUnknownName() throws Exception {
        new FakePort("a", "STOPPING").in(API.server).refusal = new IllegalStateException("still stopping");
        FakePort other = new FakePort("b", "STOPPED").in(API.server);

        assertThat(post("/start-ports?port=b&port=nope").status).isEqualTo(404);
        assertThat(other.asked).isEmpty();
        Http http = post("/start-ports?port=a&port=b");
        assertThat(http.status).isEqualTo(409);
        assertThat(http.body.toString()).contains("1 of 2", "still stopping");
        assertThat(other.asked).containsExactly("start[alice at 192.0.2.7]");
    }

    @Test
    @Tag("console")
    void aSelectionWaitsOnlyOnceForTheMessagesThatHadStoppedItsPorts() throws Exception {
        FakePort slow = FakePort.full("a").obeying().in(API.server);
        FakePort next = FakePort.full("b").obeying().in(API.server);
        FakePort withoutMessage = new FakePort("c", "STOPPED").with("StoppedBy", "OPERATOR").obeying().in(API.server);

        assertThat(post("/start-ports?port=a&port=b&port=c").status).isEqualTo(200);

        assertThat(slow.statusReads).hasValueGreaterThan(withoutMessage.statusReads.get());
        assertThat(next.statusReads).hasValue(withoutMessage.statusReads.get());
        assertThat(next.asked).containsExactly("start[alice at 192.0.2.7]");
    }

    @Test
    void reportsAStalledPortAndNoDepthThatItDoesNotKnow() throws Exception {
        new FakePort("orders", "STARTED").with("Problem", "no bean").with("Stalled", true).in(API.server);

        assertThat(get("/ports").body.toString()).contains("\"inputDepth\":null,\"backoutDepth\":null,"
                + "\"problem\":\"no bean\",\"stalled\":true,\"starting\":false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "application/json", "text/html"})
    void eventsShowTheirWholeCauseWithVisibleEscapes(String accept) throws Exception {
        String cause = "x".repeat(200) + "\u001b[31m \u009b Привет \u202eabc";
        new FakePort("orders", "STOPPED").with("LastFailure", cause).with("History",
                List.of(new OpenHistoryEntry("", "", cause, "", ""))).in(API.server);

        for (String line : List.of("GET /ports/orders", "GET /ports/orders/history")) {
            assertThat(API.send(ApiRuntime.request(line).header("Accept", accept)).body.toString())
                    .contains("\\u001b[31m \\u009b Привет \\u202eabc");
        }
    }

    @Test
    void showsAPauseAndPassesBothOfItsActionsOnWithTheOperator() throws Exception {
        FakePort port = FakePort.paused("lp/messages").in(API.server);

        assertThat(get("/ports").body.toString()).contains("\"state\":\"RECOVERING\"", "\"paused\":true",
                "\"pausedSince\":\"2026-01-02T03:00:00Z\"", "\"pauseCause\":\"java.sql.SQLException",
                "\"nextAttempt\":\"2026-01-02T03:05:05Z\"", "\"outages\":2");
        assertThat(post("/ports/lp/messages/try-now").status).isEqualTo(200);
        assertThat(post("/ports/lp/messages/dismiss-outage").status).isEqualTo(200);
        assertThat(port.asked).satisfiesExactly(first -> assertThat(first).matches("tryNow\\[.+]"),
                second -> assertThat(second).matches("dismissOutage\\[.+]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"try-now", "dismiss-outage"})
    void aPortThatIsNotPausedRefuses(String action) throws Exception {
        new FakePort("orders", "STARTED").in(API.server).refusal = new IllegalStateException("not paused");

        Http http = post("/ports/orders/" + action);

        assertThat(http.status).isEqualTo(409);
        assertThat(http.body.toString()).contains("not paused");
    }

    private Http get(String path) throws Exception {
        Http http = Http.get("/api", path).as(Http.OPERATOR);
        API.send(http);
        return http;
    }

    private Http post(String path) throws Exception {
        Http http = Http.post("/api", path).as(Http.OPERATOR);
        API.send(http);
        return http;
    }
}
