// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import io.github.backstop.console.testing.Http;
import io.github.backstop.dlq.Departure;
import io.github.backstop.dlq.QueueWork;
import io.github.backstop.dlq.WorkObserver;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code backstop dlq} reports gets its place in the history of a message that has failed. */
class ReportedMovesTest extends OperatedPort {

    private static final String FAILED = "FAILURE .*";
    private static final String SET_ASIDE = "MOVE .* was moved to .*";

    @Test
    void aDeleteEndsTheHistoryOfAFailedMessageAndGivesNoneToAnother() throws Exception {
        String id = failed();
        sender.put("BOQ", Sender.text("parked"));
        String parked = idsOn("BOQ").get(1);

        assertThat(report(dlq("delete", "BOQ", "")).body.toString()).contains("Recorded 1 of 2 moves.");

        awaitStory(id, FAILED, SET_ASIDE, "ACTION deleted permanently from BOQ, as backstop dlq reports");
        JsonObject entry = get("/history?kind=MOVE").getJsonArray("entries").getJsonObject(0);
        assertThat(entry.getString("operator")).startsWith("alice");
        assertThat(entry.getString("port")).isEqualTo(PORT);
        assertThat(now(id)).doesNotContain("by means that");
        assertThat(story("messageId=" + parked)).isEmpty();
    }

    @Test
    @Tag("console")
    void aLateReportStandsBeforeTheCommitAndReplacesTheGuess() throws Exception {
        String id = failed();
        report(dlq("move", "BOQ", "OTHER"));
        String away = "ACTION moved from BOQ to OTHER, .*";
        awaitStory(id, FAILED, SET_ASIDE, away);
        report(dlq("move", "OTHER", "ORDERS"));
        awaitStory(id, FAILED, SET_ASIDE, away, "ACTION moved from OTHER to ORDERS, .*", FAILED, SET_ASIDE);

        fixed = true;
        List<Departure> back = dlq("move", "BOQ", "ORDERS");
        await().untilAsserted(() -> assertThat(story("messageId=" + id)).anyMatch(line -> line.contains("was back")));
        report(back);

        awaitStory(id, FAILED, SET_ASIDE, away, "ACTION .*", FAILED, SET_ASIDE, "ACTION moved from BOQ to ORDERS, .*",
                "COMMIT .*");
    }

    @Test
    @Tag("console")
    void aMessageThatWasFoundAtItsTargetFirstHasOneEntryForTheMove() throws Exception {
        String id = failed();
        List<Departure> move = dlq("move", "BOQ", "DLQ");
        awaitStory(id, FAILED, SET_ASIDE, "MOVE .* was found on dead-letter queue DLQ.*");

        report(move);

        awaitStory(id, FAILED, SET_ASIDE, "ACTION moved from BOQ to DLQ, .*");
    }

    @Test
    @Tag("console")
    void aHealthyMessageWithTheSendersSameIdGetsNoEntry() throws Exception {
        startedPort("ORDERS", -1);
        MQMessage poison = Sender.jms("ORDERS", "", "order");
        poison.messageId = "order-4711".getBytes(StandardCharsets.US_ASCII);
        sender.put("ORDERS", poison);
        awaitDepth("BOQ", 1);
        String id = idsOn("BOQ").get(0);
        awaitStory(id, FAILED, SET_ASIDE);
        MQMessage twin = Sender.text("parked");
        twin.messageId = poison.messageId;
        sender.put("OTHER", twin);
        assertThat(idsOn("OTHER")).containsExactly(id);

        report(dlq("delete", "OTHER", ""));
        report(dlq("delete", "BOQ", ""));

        awaitStory(id, FAILED, SET_ASIDE, "ACTION deleted permanently from BOQ, .*");
    }

    @Test
    @Tag("console")
    void aDeadLetterIsKnownUnderItsNewIdAndLeavesAfterItHasCome() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOQNAME(' ')");
        Instant beforeItsPortHasTakenTheTime = Instant.now();
        String id = failed();

        report(at(beforeItsPortHasTakenTheTime, dlq("move", "DLQ", "OTHER").get(0)));

        assertThat(idsOn("OTHER")).hasSize(1).doesNotContain(id);
        awaitStory(id, FAILED, SET_ASIDE, "ACTION moved from DLQ to OTHER, .*");
    }

    @Test
    @Tag("console")
    void aClockThatIsAheadDoesNotPutTheMoveLast() throws Exception {
        String id = failed();
        Departure move = dlq("move", "BOQ", "OTHER").get(0);

        report(at(Instant.now().plusSeconds(3600), move));
        fixed = true;
        moveUnseen("OTHER", "ORDERS");

        awaitStory(id, FAILED, SET_ASIDE, "ACTION .*", "COMMIT .*");
    }

    @ParameterizedTest
    @Tag("console")
    @ValueSource(strings = {"", "{}", "[1]", "[{}]",
        "[MOVE, {\"messageId\":\"ID:1\",\"began\":\"2027-01-01T00:00:00Z\"}]",
        "[MOVE, {\"messageId\":\"ID:1\",\"began\":\"yesterday\"}]", "[MOVE"})
    void aMalformedReportIsRefusedWhole(String report) throws Exception {
        String id = failed();

        Http answer = send(report.replace("MOVE", json(dlq("delete", "BOQ", "")).build().get(0).toString()));

        assertThat(answer.status).isEqualTo(400);
        assertThat(answer.body.toString()).contains("the report is not a JSON array");
        awaitStory(id, FAILED, SET_ASIDE);
    }

    private String failed() throws Exception {
        startedPort("ORDERS", -1);
        String id = put("order");
        awaitStory(id, FAILED, SET_ASIDE);
        return id;
    }

    private List<Departure> dlq(String verb, String queue, String target) throws Exception {
        List<Departure> departures = new ArrayList<>();
        QueueWork.of(verb, queue, target, "", 10, 0).perform(sender.connection(), InputStream.nullInputStream(), "",
                shown -> { }, new WorkObserver() {
                    @Override
                    public void log(String line) {
                    }

                    @Override
                    public void departed(Departure departure) {
                        departures.add(departure);
                    }
                });
        return departures;
    }

    private static List<Departure> at(Instant began, Departure move) {
        return List.of(new Departure(move.messageId(), move.fingerprint(), move.correlId(), began, move.text(),
                move.target()));
    }

    private static JsonArrayBuilder json(List<Departure> departures) {
        JsonArrayBuilder moves = Json.createArrayBuilder();
        departures.forEach(one -> moves.add(Json.createObjectBuilder().add("messageId", one.messageId())
                .add("fingerprint", one.fingerprint()).add("correlId", one.correlId())
                .add("began", one.began().toString()).add("text", one.text()).add("target", one.target())));
        return moves;
    }

    private Http report(List<Departure> departures) {
        Http answer = send(json(departures).build().toString());
        assertThat(answer.status).as("%s", answer.body).isEqualTo(200);
        return answer;
    }

    private Http send(String report) {
        return console.send(new Http("POST", "/api", "/report-moves").header("Content-Type", "application/json")
                .content(report));
    }
}
