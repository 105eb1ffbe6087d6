// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.pages.HistoryServlet;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.Pages;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.ra.server.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The history of a failed message has each of its moves, in their order, and the commit that ends its way. */
class WholeHistoryTest extends OperatedPort {

    private static final String BACK = "MOVE .* was back on input queue ORDERS.*backstop dlq.*";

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

        awaitStory(id, "FAILURE .*", "MOVE .*", "ACTION resent from BOQ to ORDERS", "COMMIT .* from ORDERS .*");
        assertThat(processed).containsExactly("good order", "order");
        assertThat(story("messageId=" + good)).isEmpty();
        assertThat(story("kind=MOVE")).hasSize(2).last().isEqualTo("ACTION resent from BOQ to ORDERS");
        assertThat(search(id)).contains("was processed");
        assertThat(search(good)).contains("Processed messages are not recorded").doesNotContain("search for its");
        assertThat(search("no such text")).contains("search for its message id");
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
        queueManager.mqsc("ALTER QLOCAL(ORDERS) DEFSOPT(EXCL)"); // so that engine=AUTO keeps IBM's consumer too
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

    @ParameterizedTest
    @CsvSource({"RETRY, sent from DLQ to queue ORDERS", "FWD) FWDQ(OTHER, sent from DLQ to queue OTHER",
        "DISCARD, discarded from DLQ"})
    void aRulesTableTellsWhatItHasDone(String action, String done) throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOQNAME(' ')");
        Path rules = Files.writeString(directory.resolve("dlq.rules"), "ACTION(" + action + ")\n");
        activate("ORDERS", spec -> {
            spec.setMaximumRetries("-1");
            spec.setDeadLetterRules(rules.toString());
        });
        String id = put("order");
        awaitDepth("DLQ", 1);
        fixed = true;

        new DeadLetters(MBEANS).handleScheduled(messages::joinDeadLetters);

        List<String> way = new ArrayList<>(List.of("FAILURE .*", "MOVE .*",
                "ACTION " + done + " by the rule in line 1"));
        if (action.equals("RETRY")) {
            way.add("COMMIT .*");
        }
        awaitStory(id, way.toArray(String[]::new));
        assertThat(story("kind=MOVE")).hasSize(2);
    }

    @Test
    void itSaysWhereTheMessageIsNowAndThatItHasLeftUnseen() throws Exception {
        String id = deploy(Trouble.STOPPED, "order").get(0);
        assertThat(now(id)).isEqualTo("The message is now on input queue ORDERS.");
        assertThat(post("messages/" + id + "/move").status).isEqualTo(200);
        assertThat(now(id)).isEqualTo("The message is now on backout queue BOQ.");

        moveUnseen("BOQ", "DLQ");
        assertThat(now(id)).isEqualTo("The message is now on dead-letter queue DLQ.");

        queueManager.mqsc("ALTER QLOCAL(DLQ) GET(DISABLED)");
        assertThat(now(id)).startsWith("It is not known where the message is now.").contains("DLQ", "2016");
        queueManager.mqsc("ALTER QLOCAL(DLQ) GET(ENABLED)");

        moveUnseen("DLQ", "OTHER");
        assertThat(everyView(id)).allSatisfy(view -> assertThat(view).contains(leftUnseen("DLQ")));
        assertThat(now(id)).contains("It is not on ORDERS, BOQ or ORDERS.TRASH either.");
        assertThat(get("/history?kind=FAILURE&messageId=" + id).getString("now")).isEmpty();

        moveUnseen("OTHER", "ORDERS");
        fixed = true;
        post("start");
        await().until(() -> now(id).isEmpty());
    }

    @ParameterizedTest
    @Tag("console")
    @CsvSource({"BOQ, BOQ", "ASIDE, BOQ", "' ', DLQ"})
    void anotherProgramDeletesWhatThePortHasMoved(String backoutQueue, String queue) throws Exception {
        queueManager.mqsc("DEFINE QALIAS(ASIDE) TARGET(BOQ)\nALTER QLOCAL(ORDERS) BOQNAME('" + backoutQueue + "')");
        startedPort("ORDERS", -1);
        String id = put("order");
        awaitStory(id, "FAILURE .*", "MOVE .* was moved to .*");

        sender.take(queue);

        String left = leftUnseen(backoutQueue.isBlank() ? queue : backoutQueue);
        assertThat(everyView(id)).allSatisfy(view -> assertThat(view).contains(left));
    }

    @ParameterizedTest
    @Tag("console")
    @CsvSource({"start, ORDERS", "messages/%s/skip, ORDERS", "messages/%s/move, BOQ",
        "messages/%s/delete, ORDERS.TRASH"})
    void anotherProgramDeletesWhatAnOperatorHasHandled(String action, String queue) throws Exception {
        String id = deploy(Trouble.STOPPED, "order").get(0);
        assertThat(post(action.formatted(id)).status).isEqualTo(200);
        await().until(() -> port.getCondition().equals("STOPPED") && now(id).endsWith(" queue " + queue + "."));

        sender.take(queue);

        assertThat(everyView(id)).allSatisfy(view -> assertThat(view).contains(leftUnseen(queue)));
        assertThat(now(id).startsWith("Unless it is being delivered")).isEqualTo(queue.equals("ORDERS"));
    }

    @ParameterizedTest
    @Tag("console")
    @CsvSource({"DELETE, ''", "MOVE, OTHER"})
    void whatAnOperatorHasTakenAwayHasNotLeftUnseen(Action action, String target) throws Exception {
        String ending = target.isEmpty() ? "says that it was deleted" : "Its history ends on OTHER.";
        startedPort("ORDERS", -1);
        String id = put("order");
        awaitStory(id, "FAILURE .*", "MOVE .*");

        run(new JobRequest(action, EVERYTHING, target, 0, 0, false, true, "", action == Action.DELETE));

        assertThat(everyView(id)).allSatisfy(view -> assertThat(view).doesNotContain("did not see")
                .contains("The message is no longer on ORDERS, BOQ, DLQ or ORDERS.TRASH", ending));
    }

    private static String leftUnseen(String queue) {
        return "message has left " + queue + " by means that Backstop did not see.";
    }

    /** The history and the search, each as a page and as the command prints it. */
    private List<String> everyView(String id) throws Exception {
        return List.of(now(id), console.notice("GET /history?messageId=" + id),
                new Pages(List.of(messages, journal, console.fleet)).html(new HistoryServlet(),
                        Http.get("/history", null).parameter("messageId", id).as(Http.VIEWER)),
                search(id), await().until(() -> console.notice("GET /search?text=" + id),
                        notice -> notice.contains("This is its history")));
    }

    @Test
    void theMovesOfTheDlqCommandAreToldFromWhereTheMessageTurnsUp() throws Exception {
        startedPort("ORDERS", -1);
        String id = put("order");
        String toBackoutQueue = "MOVE .* was moved to backout queue BOQ.*";
        awaitStory(id, "FAILURE .*", toBackoutQueue);

        moveUnseen("BOQ", "ORDERS");
        awaitStory(id, "FAILURE .*", toBackoutQueue, BACK, "FAILURE .*", toBackoutQueue);

        moveUnseen("BOQ", "DLQ");
        String found = "MOVE .* was found on dead-letter queue DLQ.*";
        awaitStory(id, "FAILURE .*", toBackoutQueue, BACK, "FAILURE .*", toBackoutQueue, found);

        fixed = true;
        moveUnseen("DLQ", "ORDERS");
        awaitStory(id, "FAILURE .*", toBackoutQueue, BACK, "FAILURE .*", toBackoutQueue, found, BACK, "COMMIT .*");
    }

    @Test
    @Tag("console")
    void theDlqCommandBringsBackWhatAnOperatorHasMoved() throws Exception {
        String id = deploy(Trouble.STOPPED, "order").get(0);
        assertThat(post("messages/" + id + "/move").status).isEqualTo(200);
        moveUnseen("BOQ", "ORDERS");
        fixed = true;
        post("start");

        await().untilAsserted(() -> assertThat(story("kind=MOVE&kind=COMMIT&messageId=" + id)).zipSatisfy(
                List.of("ACTION .* was moved to backout queue BOQ.*", BACK, "COMMIT .*"),
                (line, pattern) -> assertThat(line).matches(pattern)));
    }

    @Test
    @Tag("console")
    void aBackoutQueueBehindAnAliasIsNoOtherPlace() throws Exception {
        queueManager.mqsc("DEFINE QALIAS(ASIDE) TARGET(BOQ)\nALTER QLOCAL(ORDERS) BOQNAME(ASIDE)");
        startedPort("ORDERS", -1);
        String id = put("order");
        await().until(() -> list(MessageQuery.ALL).size() == 1);

        awaitStory(id, "FAILURE .*", "MOVE .* was moved to backout queue ASIDE.*");
    }

    @Test
    @Tag("slow")
    void aCommitThatIsRecordedCostsNoMoreRoundTripsThanAnother() throws Exception {
        int count = 40;
        adapter.setQueueWatchInterval("0");
        startedPort("ORDERS", -1);
        sender.put("ORDERS", count, i -> Sender.jms("ORDERS", "", "failed " + i));
        awaitDepth("BOQ", count);
        Ports.awaitState("LP.ORDERS", "STARTED");
        fixed = true;
        post("stop");

        sender.put("ORDERS", count, i -> Sender.jms("ORDERS", "", "healthy " + i));
        long unrecorded = roundTripsUntilProcessed(count);
        assertThat(story("kind=COMMIT")).isEmpty();
        for (int i = 0; i < count; i++) {
            moveUnseen("BOQ", "ORDERS");
        }
        long recorded = roundTripsUntilProcessed(2 * count);

        assertThat(story("kind=COMMIT")).hasSize(count);
        // A start and a stop vary by a few, and one more for each delivery would add 40.
        assertThat(recorded).isGreaterThan(count).isLessThan(unrecorded + count / 2);
    }

    private long roundTripsUntilProcessed(int total) {
        Ports.awaitState("LP.ORDERS", "STOPPED");
        long before = network.roundTrips();
        port.start();
        await().until(() -> processed.size() == total && queueManager.queue("ORDERS").isSettledAt(0));
        port.stop();
        Ports.awaitState("LP.ORDERS", "STOPPED");
        return network.roundTrips() - before;
    }
}
