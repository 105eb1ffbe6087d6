// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.queues.Action;
import jakarta.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single situations in which one view could contradict another, or the queue. */
@Tag("console")
class TrueViewsTest extends OperatedPort {

    @Test
    void aPortThatResumesAfterAMoveIsStartingUntilItsConsumerIsOpen() throws Exception {
        String id = deploy(Trouble.RETRYING, "order").get(0);
        await().until(this::isSettled);
        network.silent(true);
        try {
            port.removedElsewhere(id);

            JsonObject shown = get("/ports/" + PORT);
            assertThat(List.of("condition", "diagnosis", "shortCause")).map(shown::getString)
                    .containsExactly("Starting", "Starting.", "");
        } finally {
            network.silent(false);
            network.cut();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"move", "skip", "delete", "clear"})
    void everyViewKnowsWhenTheMessageThatStoppedThePortIsOutOfItsWay(String action) throws Exception {
        List<String> ids = deploy(Trouble.STOPPED, "order", "second");
        assertThat(post("messages/" + ids.get(1) + "/move").status).isEqualTo(200);
        pollQueues();
        assertThat(console.send("GET /check")).contains("move the message");

        if (action.equals("clear")) {
            queueManager.mqsc("CLEAR QLOCAL(ORDERS)");
            put("third");
            pollQueues();
        } else {
            assertThat(post("messages/" + ids.get(0) + "/" + action).status).isEqualTo(200);
        }

        assertThat(console.send("GET /check")).containsIgnoringCase("ready to start")
                .doesNotContain("move the message");
        assertThat(console.overview()).contains("Ready to start");
        assertThat(console.page(PORT))
                .contains("Ready to start", "Moved by hand</dt><dd>" + (action.equals("move") ? 2 : 1))
                .doesNotContain("data-message");
        assertThat(search("order")).doesNotContain("Stopping port");
    }

    @ParameterizedTest
    @ValueSource(strings = {"move", "skip", "nothing"})
    void aRestartKeepsWhatIsKnownOfTheMessageThatStoppedThePort(String action) throws Exception {
        adapter.setStateDirectory(directory.resolve("state").toString());
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        String id = put("order");
        activate("ORDERS", spec -> spec.setStateRetention("ALL"));
        await().until(() -> port.getStoppedBy().equals("POISON") && isSettled());
        if (!action.equals("nothing")) {
            assertThat(post("messages/" + id + "/" + action).status).isEqualTo(200);
        }
        put("second");

        undeploy("ORDERS");
        activate("ORDERS", spec -> spec.setStateRetention("ALL"));
        await().until(() -> port.getStoppedBy().equals("POISON") && isSettled());
        pollQueues();

        assertThat(port.getDelivered()).isZero();
        if (action.equals("nothing")) {
            assertThat(console.send("GET /check")).contains("move the message");
            moveUnseen("ORDERS", "OTHER");
            pollQueues();
        }
        assertThat(console.send("GET /check")).containsIgnoringCase("ready to start");
    }

    @Test
    void aStartAnswersWithTheDiagnosisOfAPortThatIsDownAgain() throws Exception {
        deploy(Trouble.STOPPED, "order");
        Http again = post("start");
        assertThat(again.body.toString()).contains("is now stopped");
        assertThat(diagnosis(again).orElseThrow()).contains("Stopped by a message", "move the message");

        fixed = true;
        assertThat(diagnosis(post("start"))).isEmpty();

        post("stop");
        network.refuse(true);
        network.cut();
        assertThat(diagnosis(post("start")).orElseThrow()).contains(get("/ports/" + PORT).getString("diagnosis"));
    }

    private static Optional<String> diagnosis(Http answer) {
        assertThat(answer.status).isEqualTo(200);
        return Optional.ofNullable(answer.answered.get("X-Backstop-Diagnosis"))
                .map(text -> URLDecoder.decode(text, StandardCharsets.UTF_8));
    }

    @Test
    void aPortsPageTellsItsListOfAChangeAndShowsTheAgeOfAnOldDepth() throws Exception {
        deploy(Trouble.STOPPED, "order");
        String before = version(console.page(PORT));

        put("second");
        port.browseMessages("INPUT", 50);
        await().untilAsserted(() -> assertThat(console.page(PORT)).containsPattern(">2</a>\\s*</dd>")
                .satisfies(page -> assertThat(version(page)).isNotEqualTo(before)));

        network.silent(true);
        try {
            await().untilAsserted(() -> assertThat(console.page(PORT)).containsPattern("data-age=\"\\d+ s ago"));
            assertThat(console.overview()).contains("data-age");
        } finally {
            network.silent(false);
            network.cut();
        }
    }

    private static String version(String page) {
        return Pattern.compile("data-queues=\"[^\"]+").matcher(page).results().findFirst().orElseThrow().group();
    }

    @Test
    void aPausedPortNamesNoTimeForTheRetryOfOneMessage() throws Exception {
        deploy(Trouble.PAUSED, "1", "2", "3", "4", "5", "6");

        assertThat(console.page(PORT)).containsPattern("data-label=\"Next retry\">\\s*After the pause");
    }

    @Test
    void aBackoutQueueThatCannotBeReadLeavesTheOtherHitsAndSelectsNothing() throws Exception {
        startedPort("ORDERS", -1);
        startedPort("REFUNDS", -1);
        put("order 1");
        sender.put("REFUNDS", Sender.jms("REFUNDS", "", "order 2"));
        awaitDepth("BOQ", 1);
        awaitDepth("SHARED", 1);
        assertThat(search("order")).contains("2 messages on backout");
        queueManager.mqsc("ALTER QLOCAL(SHARED) GET(DISABLED)");

        assertThat(search("order")).contains("1 message on backout", "Cannot search SHARED", "Search finished");
        JobRequest delete = request(Action.DELETE, new Selection.Matching(
                MessageQuery.ALL.withContent("", "", "order").inFleet(true), Optional.empty()), "");
        assertThatThrownBy(() -> console.failures.jobs().start(delete, OPERATOR))
                .hasMessageContaining("Cannot search SHARED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hopeless still", "mended"})
    void anEditsJobHasItsTargetAndItsOutcome(String body) throws Exception {
        fixed = true;
        startedPort("ORDERS", -1);
        put("hopeless");
        awaitDepth("BOQ", 1);
        System.setProperty("backstop.messages.edit", "true");
        String job;
        try {
            job = jobs.editAndResend(list(MessageQuery.ALL).get(0).id(), body.getBytes(StandardCharsets.UTF_8), "",
                    false, OPERATOR).job();
        } finally {
            System.clearProperty("backstop.messages.edit");
        }

        int mended = body.equals("mended") ? 1 : 0;
        assertThat(jobs.status(job).targets()).containsOnlyKeys("ORDERS");
        await().untilAsserted(() -> assertThat(List.of(jobs.status(job), jobs.recent().jobs().get(0)))
                .allSatisfy(status -> assertThat(List.of(status.processed(), status.failedAgain(), status.waiting()))
                        .containsExactly(mended, 1 - mended, 0)));
    }
}
