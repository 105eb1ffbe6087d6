// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.explain.Explanations;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests to the server "two", for a port that only "one" has. */
class OtherServersPortTest extends FleetIncident {
    private static final String PORT = "/ports/LP.ORDERS";

    private Fleet one;
    private TestServer two;

    @BeforeEach
    void startBoth() throws Exception {
        stoppedPort("ORDERS");
        one = join();
        two = TestServer.start("two", POSTGRES, directory);
        await().until(() -> two.fleet.portsElsewhere().contains("LP.ORDERS"));
    }

    @AfterEach
    void stopBoth() {
        POSTGRES.cut("one", false);
        POSTGRES.cut("two", false);
        two.close();
        one.close();
    }

    @Test
    void itsSettingsEventsAndMessagesAreShownAndHandledAndNoBodyIsReadableInTheDatabase() throws Exception {
        POSTGRES.sql("create table seen (content varchar); create rule keep as on update to backstop_call "
                + "do also insert into seen values (old.request || new.reply)");
        sender.put("ORDERS", Sender.text("card 4111"));

        assertThat(two.send("GET " + PORT)).startsWith("200").contains("INITIAL_STATE", "maximumRetries");
        assertThat(two.send("GET " + PORT + "/history")).contains("initialState=STOPPED");
        String id = two.send("GET " + PORT + "/messages").replaceAll("(?s).*(ID:\\p{XDigit}{48}).*", "$1");
        assertThat(two.send("GET " + PORT + "/messages/" + id)).contains("card 4111");
        assertThat(two.send("POST " + PORT + "/messages/" + id + "/move")).startsWith("200");
        assertThat(two.send("POST " + PORT + "/messages/" + id + "/move")).startsWith("409").contains("ORDERS");

        assertThat(depth("BOQ")).isOne();
        assertThat(two.send("GET /ports")).as("as released").doesNotContain("LP.ORDERS");
        assertThat(two.send("GET /ports/LP.TYPO/messages")).startsWith("404");
        assertThat(texts("select id from backstop_call")).isEmpty();
        assertThat(texts("select content from seen")).isNotEmpty().noneMatch(text -> text.contains("card 4111"));
    }

    @Test
    void onlyAConsoleWithPortsOfItsOwnNamesSourcesInAServersWords() throws Exception {
        await().until(() -> two.fleet.portsElsewhere().contains("LP.ORDERS"));
        assertThat(two.tab("LP.ORDERS", "settings")).contains(">all ports<", ">this port<")
                .doesNotContain("resource adapter", "activation spec");
        assertThat(two.text(PORT)).containsPattern("(?m)^listenerPort .*  activation spec  .*  this port +-$");

        two.deploy("LP.OWN", 0);

        assertThat(two.tab("LP.ORDERS", "settings")).contains(">resource adapter<", ">activation spec<");
        assertThat(two.send("GET " + PORT)).contains("\"sourceLabel\":\"activation spec\"");
    }

    @Test
    void itsPageHasTheLastFailureTheQueuesAndAnExplanation() throws Exception {
        startedPort("REFUNDS", 5);
        sender.put("REFUNDS", Sender.text("refund"));
        awaitDepth("SHARED", 1);
        await().until(() -> two.fleet.portsElsewhere().contains("LP.REFUNDS"));

        await().untilAsserted(() -> assertThat(two.page("LP.REFUNDS")).contains("Last failure", "sold out",
                "(BOQNAME)</dt><dd>SHARED<", "<dt>Maximum retries</dt><dd>5<", "explain?port=LP.REFUNDS")
                .containsPattern("(?s)Dead-lettered</dt><dd>\\s*<[^>]*>0<"));
        assertThat(new Explanations(two.fleet.mbeans()).ask("LP.REFUNDS", Map.of("BOTHRESH", "3")).values())
                .containsEntry("BOTHRESH", "3").containsEntry("BOQNAME", "SHARED");
        assertThat(two.send("POST /ports/LP.REFUNDS/try-now")).as("it is not paused").startsWith("409");
    }

    @Test
    void theCheckOfTheFleetAsksItsServerAndThatOfOneServerSaysWhatItLeavesOut() {
        assertThat(two.send("GET /check?scope=fleet")).contains("\"passed\":false", "\"ports\":[\"LP.ORDERS\"]",
                "\"rule\":\"THRESHOLD_NOT_BELOW_RETRIES\",\"subject\":\"port LP.ORDERS\",\"servers\":[\"one\"]")
                .doesNotContain("NO_ANSWER");
        assertThat(two.send("GET /check")).contains("NO_PORTS", "backstop check --fleet");
    }

    @Test
    void itsDeadLettersAreListedAndRedriven() throws Exception {
        sender.put("DLQ", 3, i -> Sender.dead(2053, "OTHER", "", 0, Sender.text("order " + i)));

        assertThat(two.send("GET " + PORT + "/dead-letters")).contains("MQRC_Q_FULL");
        assertThat(two.send("GET " + PORT + "/dead-letters?filter=nonsense")).startsWith("409").contains("filter:");
        assertThat(two.send("POST " + PORT + "/redrive")).startsWith("200");

        await().until(() -> two.send("GET " + PORT + "/redrive").contains("DONE"));
        assertThat(bodies("OTHER")).containsExactly("order 0", "order 1", "order 2");
    }

    @Test
    void itsFailedMessagesAreSearchedAndMovedButNoActionOnAllReachesThem() throws Exception {
        putFailed("ORDERS", "BOQ", 4, i -> i < 3 ? "wanted " + i : "other");

        await().untilAsserted(() -> assertThat(two.send("GET /failed-messages?port=LP.ORDERS&body=wanted"))
                .contains("\"total\":3", "\"state\":\"DONE\""));
        assertThat(two.send("GET /failed-messages")).contains("\"total\":0", "Only other servers have LP.ORDERS");
        assertThat(two.page("LP.ORDERS")).containsPattern("(?s)Backed out.{0,200}>4<");
        assertThat(two.send("POST /jobs/move?port=LP.ORDERS&body=wanted&target=OTHER")).startsWith("200");

        assertThat(end(jobs.recent().jobs().get(0)).done()).isEqualTo(3);
        assertThat(bodies("BOQ")).containsExactly("other");
    }

    @Test
    void aFailedMessageIsFoundByItsIdAloneAndItsJobIsResumed() throws Exception {
        sender.put("BOQ", 2, i -> Sender.jms("ORDERS", "", "order " + i));
        assertThat(two.send("GET /failed-message?id=" + list(MessageQuery.ALL).get(0).id())).contains("order 0");
        JobStatus job = jobs.start(new JobRequest(Action.DELETE, EVERYTHING, "", 0, 0.001, false, true),
                OPERATOR);
        await().until(() -> jobs.status(job.id()).done() == 1);
        end(jobs.cancel(job.id(), OPERATOR));

        assertThat(two.send("POST /jobs/" + job.id() + "/resume")).startsWith("200");

        assertThat(end(job)).extracting(JobStatus::done, JobStatus::server).containsExactly(2, "two");
    }

    @Test
    void aRequestOutlastsAShortOutageOfTheDatabase() {
        CompletableFuture<String> answer = askWhileThePortsServerIsCutOff();

        POSTGRES.cut("two", true);
        await().until(() -> !two.fleet.view().problem().isEmpty());
        POSTGRES.cut("two", false);
        POSTGRES.sql("update backstop_call set made_at = now()");
        POSTGRES.cut("one", false);

        assertThat(answer).succeedsWithin(Duration.ofMinutes(2)).asString().startsWith("200");
    }

    @Test
    void aRequestEndsWhenTheDatabaseStaysDown() {
        CompletableFuture<String> answer = askWhileThePortsServerIsCutOff();

        POSTGRES.cut("two", true);

        assertThat(answer).succeedsWithin(Duration.ofMinutes(2)).asString().startsWith("409")
                .contains("did not answer: ");
    }

    private CompletableFuture<String> askWhileThePortsServerIsCutOff() {
        POSTGRES.cut("one", true);
        await().until(() -> !one.view().problem().isEmpty());
        POSTGRES.sql("update backstop_server set seen_at = now() + interval '1 hour' where name = 'one'");
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(() -> two.send("GET " + PORT + "/messages"),
                task -> new Thread(task).start());
        await().until(() -> !texts("select id from backstop_call").isEmpty());
        return answer;
    }

    @Test
    void aRequestEndsWhenThePortsServerFallsSilent() {
        CompletableFuture<String> answer = askWhileThePortsServerIsCutOff();

        POSTGRES.sql("update backstop_server set seen_at = now() - interval '1 minute' where name = 'one'");

        assertThat(answer).succeedsWithin(Duration.ofMinutes(2)).asString().startsWith("409")
                .contains("server one, which has the port LP.ORDERS, did not answer");
        assertThat(texts("select id from backstop_call")).isEmpty();
    }

    private List<String> texts(String query) {
        return two.journal.database().transaction(connection -> Sql.query(connection, query, row -> row.getString(1)));
    }
}
