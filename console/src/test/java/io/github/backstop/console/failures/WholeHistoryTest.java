// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.queues.Action;
import io.github.backstop.ra.server.Ports;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The history of a failed message has each of its moves, in their order, and the commit that ends its way. */
class WholeHistoryTest extends OperatedPort {

    @Test
    void aMessageIsMovedAtBothreshAndCommittedAfterANewDeploymentAndAResend() throws Exception {
        startedPort("ORDERS", -1);
        String id = put("order");
        awaitDepth("BOQ", 1);
        awaitStory(id, "FAILURE .*sold out", "MOVE .* was moved to backout queue BOQ.*");

        undeploy("ORDERS");
        fixed = true;
        startedPort("ORDERS", -1);
        String good = put("good order");
        run(request(Action.RESEND, EVERYTHING, ""));

        awaitStory(id, "FAILURE .*", "MOVE .*", "ACTION resent from BOQ to ORDERS", "COMMIT .*");
        assertThat(processed).containsExactly("good order", "order");
        assertThat(story("messageId=" + good)).isEmpty();
        assertThat(story("kind=MOVE")).hasSize(2).last().isEqualTo("ACTION resent from BOQ to ORDERS");
        assertThat(search(id)).contains("was processed");
        assertThat(search(good)).contains("Processed messages are not recorded");
    }

    @ParameterizedTest
    @Tag("console")
    @CsvSource({"IBM, 10, BOQ, backout queue BOQ", "AUTO, 300000, BOQ, backout queue BOQ",
        "IBM, 10, DLQ, dead-letter queue DLQ"})
    void aMoveOfIbmsClientIsWordedAsWhatWasSeen(String engine, int length, String queue, String place)
            throws Exception {
        if (queue.equals("DLQ")) {
            queueManager.mqsc("ALTER QLOCAL(ORDERS) BOQNAME(' ')");
        }
        activate("ORDERS", spec -> {
            spec.setMaximumRetries("-1");
            spec.setEngine(engine);
        });
        String id = put("x".repeat(length));
        awaitDepth(queue, 1);
        String found = "MOVE .* was found on " + place + ".*";
        awaitStory(id, "FAILURE .*", found);

        messages.forgetCauses(); // another console reads the whole queue
        run(request(Action.RESEND, EVERYTHING, ""));
        awaitStory(id, "FAILURE .*", found, "ACTION resent .*", "FAILURE .*", found);

        fixed = true;
        run(request(Action.RESEND, EVERYTHING, ""));
        awaitStory(id, "FAILURE .*", found, "ACTION resent .*", "FAILURE .*", found, "ACTION resent .*", "COMMIT .*");
    }

    @Test
    @Tag("console")
    void aMessageThatIsStillOnItsQueueHasNoMoveAndOneThatAnotherProgramHasParkedNoHistory() throws Exception {
        startedPort("ORDERS", 1);
        String id = put("order");
        Ports.awaitState("LP.ORDERS", "STOPPED");
        sender.put("BOQ", Sender.text("parked"));

        assertThat(list(MessageQuery.ALL)).hasSize(1);
        assertThat(story("messageId=" + id)).isNotEmpty();
        assertThat(story("kind=MOVE")).isEmpty();
    }

    @ParameterizedTest
    @Tag("console")
    @ValueSource(strings = {"start", "skip"})
    void aRetryThatCommitsEndsTheHistory(String action) throws Exception {
        String id = deploy(Trouble.STOPPED, "order").get(0);
        fixed = true;
        if (action.equals("skip")) {
            assertThat(post("messages/" + id + "/skip").status).isEqualTo(200);
        }
        post("start");

        await().untilAsserted(() -> assertThat(story("messageId=" + id)).last().asString().startsWith("COMMIT"));
        assertThat(story("kind=MOVE")).hasSize(action.equals("skip") ? 1 : 0);
    }

    @ParameterizedTest
    @Tag("console")
    @CsvSource({"BOQ, messages/%s/resend?place=BACKOUT", "DLQ, dead-letters/%s/redrive",
        "BOQ, queue-work?verb=move&queue=BOQ&target=ORDERS&messageId=%s"})
    void anOperatorsMovesAreAmongTheMovesAndBeforeTheCommit(String queue, String back) throws Exception {
        if (queue.equals("DLQ")) {
            queueManager.mqsc("ALTER QLOCAL(ORDERS) BOQNAME(' ')");
        }
        String id = deploy(Trouble.STOPPED, "order").get(0);
        assertThat(post("messages/" + id + "/move").status).isEqualTo(200);
        fixed = true;
        post("start");
        assertThat(post(back.formatted(list(MessageQuery.ALL).get(0).messageId())).status).isEqualTo(200);

        await().untilAsserted(() -> {
            assertThat(story("messageId=" + id)).last().asString().startsWith("COMMIT");
            assertThat(story("kind=MOVE")).hasSize(2).allMatch(line -> line.startsWith("ACTION"));
        });
    }

    @Test
    @Tag("console")
    void anEditedMessageKeepsItsHistory() throws Exception {
        startedPort("ORDERS", -1);
        fixed = true;
        String id = put("hopeless");
        awaitDepth("BOQ", 1);
        System.setProperty("backstop.messages.edit", "true");
        try {
            jobs.editAndResend(list(MessageQuery.ALL).get(0).id(), "mended".getBytes(StandardCharsets.UTF_8), "", false,
                    OPERATOR);
        } finally {
            System.clearProperty("backstop.messages.edit");
        }

        awaitStory(id, "FAILURE .*", "MOVE .*", "ACTION edited and resent .*", "COMMIT .*");
    }

    private void awaitStory(String id, String... patterns) {
        await().untilAsserted(() -> assertThat(story("messageId=" + id)).zipSatisfy(List.of(patterns),
                (line, pattern) -> assertThat(line).matches(pattern)));
    }

    /** Returns the kind and the text of each entry, the oldest first. */
    private List<String> story(String filter) {
        List<String> lines = new ArrayList<>();
        get("/history?" + filter).getJsonArray("entries").getValuesAs(JsonObject.class)
                .forEach(entry -> lines.add(entry.getString("kind") + " " + entry.getString("text")));
        Collections.reverse(lines);
        return lines;
    }
}
