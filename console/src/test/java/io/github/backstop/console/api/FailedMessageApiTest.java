// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.testing.FakeDeadLetters;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.OperatorAction;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailedMessageApiTest {

    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    @Test
    void groupsAreATableWithTheirCause() {
        Http http = API.send(ApiRuntime.request("GET /failure-groups").header("Accept", "text/plain"));

        assertThat(http.body).hasToString("""
                id  count  newest                ports   cause                                       variant  \
                firstExpiry           example
                g1  3000   2026-01-02T03:04:05Z  orders  shop.NoStock at shop.Work.on(Work.java:11)  -        \
                2026-01-02T03:04:05Z  sold out
                """);
        assertThat(http.answered).containsEntry(ProgressHeaders.NOTICE, "Cannot read OTHER.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"RUNNING | running | read 1,000 of 3,000",
        "DONE | done | Showing 1 of 3,000 messages. Next page: --cursor=c2", "CANCELLED | incomplete | CANCELLED"})
    void aSearchReportsItsProgress(JobState state, String outcome, String notice) {
        API.failures.state = state;

        Http http = API.send("GET /failed-messages?body=ORD-1");

        assertThat(http.answered).containsEntry(ProgressHeaders.OUTCOME, outcome);
        assertThat(http.answered.get(ProgressHeaders.NOTICE)).contains(notice);
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, 0, running", "DONE, 0, done", "DONE, 1, incomplete", "STOPPED, 0, incomplete"})
    void aJobIsDoneOnlyIfNothingWasRefused(JobState state, int refused, String outcome) {
        API.failures.state = state;
        API.failures.refused = refused;

        assertThat(API.send("GET /jobs/j1").answered).containsEntry(ProgressHeaders.OUTCOME, outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1 | Job j1: 1 of 1 message.", "3000 | Job j1: 3,000 of 3,000 messages."})
    void aJobReportsItsProgress(int total, String notice) {
        API.failures.total = total;

        assertThat(API.send("GET /jobs/j1").answered).containsEntry(ProgressHeaders.NOTICE, notice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resend", "resend?group=", "resend?group", "resend?id=", "resend?all=false",
        "resend?id=m1&group=g1", "resend?all=true&port=P", "resend?from=yesterday", "resend?all=true&most=-1",
        "resend?all=true&perSecond=NaN", "move?all=true", "delete?all=true&target=Q",
        "resend?all=true&target=Q&origin=P", "move?all=true&target=Q&origin=P"})
    void anUnclearJobIsRefused(String job) {
        assertThat(API.send("POST /jobs/" + job).status).isEqualTo(400);
        assertThat(API.failures.asked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"POST /jobs/resend?all=true&most=, 0, 1", "POST /jobs/delete?id=m1&dryRun=true&most=, 00, 01",
        "POST /jobs/move?all=true&target=Q&perSecond=, 0.0, 0.1", "POST /ports/orders/redrive?most=, 0, 1",
        "POST /ports/orders/redrive?most=, 0.0, 10", "POST /ports/orders/redrive?perSecond=, 0, 0.5",
        "POST /ports/orders/redrive?filter=, '', REASON(2053)", "GET /ports/orders/dead-letters?filter=, '', DESTQ(A)",
        "POST /ports/orders/queue-work?verb=copy&queue=A&target=B&most=, 0, 1",
        "POST /ports/orders/queue-work?verb=browse&queue=A&body=, '', 0"})
    void aLimitOfZeroOrAnEmptyFilterDoesNotMeanAll(String request, String refused, String accepted) throws Exception {
        new FakeDeadLetters().in(API.server, "orders");

        assertThat(API.send(request + refused).status).isEqualTo(400);
        assertThat(API.failures.asked).isEmpty();
        assertThat(API.send(request + accepted).status).isEqualTo(200);
    }

    @Test
    void aDeleteWithoutItsCodeShowsWhatItWouldTake() {
        Http refusal = API.send("POST /jobs/delete?group=g1");

        assertThat(refusal.status).isEqualTo(409);
        assertThat(refusal.body.toString()).contains("confirm=3-0a1b2c3d", "3 messages of orders on BOQ", "ID:4711");
        assertThat(API.failures.asked).noneMatch(call -> call.startsWith("start"));

        assertThat(API.send("POST /jobs/delete?group=g1&confirm=3-0a1b2c3d").status).isEqualTo(200);
        assertThat(API.failures.asked).last().asString().startsWith("start")
                .contains("confirmation=3-0a1b2c3d", "confirmed=true");
    }

    @Test
    void aDeleteIsCalledPermanentOnlyOnRequest() {
        assertThat(API.send("POST /jobs/delete?group=g1&permanently=true").body.toString()).contains("permanently");
        assertThat(API.send("POST /jobs/delete?group=g1").body.toString())
                .contains("keeps them for 72 hours").doesNotContain("permanently");
    }

    @Test
    void anEditThatIsNotUtf8IsRefusedWithBothCures() {
        String edit = "POST /failed-message/edit-and-resend?id=m1";
        byte[] file = "Müller".getBytes(Charset.forName("windows-1252"));

        Http refusal = API.send(ApiRuntime.request(edit).content(file)
                .header("Content-Type", "text/plain; charset=UTF-8"));

        assertThat(refusal.status).isEqualTo(400);
        assertThat(refusal.body.toString()).contains("not valid UTF-8", "save the file as UTF-8", "octet-stream");
        assertThat(API.failures.asked).isEmpty();
        assertThat(API.send(ApiRuntime.request(edit).content("Müller")
                .header("Content-Type", "text/plain; charset=UTF-8")).status).isEqualTo(200);
        assertThat(API.send(ApiRuntime.request(edit).content(file)
                .header("Content-Type", "application/octet-stream")).status).isEqualTo(200);
    }

    @Test
    void aSelectionMayBeAForm() {
        API.send(ApiRuntime.request("POST /jobs/resend?most=2").content("id=a b&id=%7Bc%2B%7D&dryRun=true")
                .header("Content-Type", "application/x-www-form-urlencoded"));

        assertThat(API.failures.asked).singleElement().asString().contains("[a b, {c+}]", "most=2", "dryRun=true");
    }

    @ParameterizedTest
    @CsvSource({"1, 99, dryRun=true", "1, 9, dryRun=%x", "100001, -1, 'id=123456&'"})
    void anUnreadableFormStartsNothing(int times, String length, String field) {
        Http answer = API.send(ApiRuntime.request("POST /jobs/resend?all=true").content(field.repeat(times))
                .header("Content-Type", "application/x-www-form-urlencoded").header("Content-Length", length));

        assertThat(answer.status).isEqualTo(400);
        assertThat(API.failures.asked).isEmpty();
    }

    @Test
    void aViewerGetsNoBody() {
        for (String route : List.of("downloadBody", "exportFailedMessages")) {
            assertThat(API.send(Route.named(route).request().as(Http.VIEWER)).status).isEqualTo(403);
        }
        API.send(ApiRuntime.request("GET /failed-message?id=m1&body=99").as(Http.VIEWER));

        assertThat(API.failures.asked)
                .containsExactly("read[m1, 0, Requester[name=victor at 192.0.2.7, operator=false, anyQueue=false]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"text/plain | [-56, -119]", "application/octet-stream | [72, 105]"})
    void editedTextIsConvertedToTheCodePageAndBytesAreNot(String type, String bytes) {
        API.send(Route.named("editAndResend").request().header("Content-Type", type));

        assertThat(API.failures.asked).last().asString().startsWith("editAndResend[m1, " + bytes);
    }

    @ParameterizedTest
    @CsvSource({"text/plain, ''", "text/plain, 注文", "application/json, {}", "text/plain;charset=US-ASCII, ä"})
    void anEditThatWouldDamageTheBodyIsRefused(String type, String body) {
        Http edit = Route.named("editAndResend").request().header("Content-Type", type).content(body);

        assertThat(API.send(edit).status).isEqualTo(400);
        assertThat(API.failures.asked).noneMatch(call -> call.startsWith("edit"));
    }

    @Test
    void theAuditOfAJobIsPagedWithEveryId() {
        API.journal.audit(new OperatorAction("alice", "orders", "j1", "deleted", List.of("ID:1", "ID:2", "ID:3")));
        API.journal.audit(new OperatorAction("alice", "other", "j2", "deleted", List.of("ID:4")));
        API.journal.flush();

        Http first = API.send("GET /history?job=j1&kind=action&most=2");
        Http second = API.send("GET /history?job=j1&most=2&before=" + ApiRuntime.json(first).get("next"));

        assertThat(first.body.toString()).contains("ID:3", "ID:2").doesNotContain("ID:1", "ID:4");
        assertThat(second.body.toString()).contains("ID:1", "\"next\":null").doesNotContain("ID:2");
        for (String query : List.of("port=other", "messageId=ID:4")) {
            assertThat(API.send("GET /history?" + query).body.toString()).contains("ID:4").doesNotContain("ID:1");
        }
        assertThat(API.send("GET /history?kind=FAILURE").body.toString()).doesNotContain("ID:");
        assertThat(API.send("GET /history?kind=all").status).isEqualTo(400);
    }
}
