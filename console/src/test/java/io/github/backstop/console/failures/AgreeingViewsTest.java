// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.port.PortRow;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.Diagnosis;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes random actions on a port that failed messages hold up. After each, the views must agree with each other, with
 * the queues, and with what the test has done. No connection fails, so no view may ever say so.
 */
class AgreeingViewsTest extends OperatedPort {

    private enum Step { MOVE, SKIP, DELETE, RESEND, START, STOP, TRY_NOW, PUT, CLEAR, FIX, BREAK }

    /** The body of each message, by its id. */
    private final Map<String, String> sent = new LinkedHashMap<>();
    private final Set<String> cleared = new HashSet<>();
    /** What has been skipped or resent since the last start, and so is not where it failed. */
    private final Set<String> requeued = new HashSet<>();
    private final List<String> steps = new ArrayList<>();
    private Random random;
    private int moved;

    static Stream<Arguments> seeds() {
        return Stream.of(Trouble.values()).flatMap(trouble ->
                IntStream.rangeClosed(1, 3).mapToObj(seed -> Arguments.of(trouble, seed)));
    }

    @Test
    void aFewActionsOnAStoppedPort() throws Exception {
        operate(Trouble.STOPPED, 0, 2);
    }

    @ParameterizedTest
    @Tag("console")
    @MethodSource("seeds")
    void manyActions(Trouble trouble, int seed) throws Exception {
        operate(trouble, seed, 20);
    }

    private void operate(Trouble trouble, int seed, int count) throws Exception {
        random = new Random(seed * 0x9e3779b97f4a7c15L + trouble.name().hashCode());
        String[] bodies = IntStream.range(0, 6).mapToObj(i -> "order " + i).toArray(String[]::new);
        List<String> ids = deploy(trouble, bodies);
        IntStream.range(0, bodies.length).forEach(i -> sent.put(ids.get(i), bodies[i]));
        for (int i = 0; i < count; i++) {
            // The first action is always one on the message in the port's way.
            take(Step.values()[random.nextInt(i == 0 ? Step.RESEND.ordinal() : Step.values().length)], i == 0);
            await().pollInSameThread().until(this::isSettledWithoutAFalseFault);
            await(steps.toString()).pollInSameThread().untilAsserted(this::assertViewsAgree);
        }
    }

    private void take(Step step, boolean onFirst) throws Exception {
        List<String> there = idsOn(step == Step.RESEND ? "BOQ" : "ORDERS");
        String id = there.isEmpty() ? ""
                : there.get(onFirst || random.nextBoolean() ? 0 : random.nextInt(there.size()));
        String verb = step.name().toLowerCase(Locale.ROOT).replace('_', '-');
        steps.add(verb + (step.ordinal() <= Step.RESEND.ordinal() ? " " + sent.get(id) : ""));
        switch (step) {
            case MOVE, SKIP, DELETE, RESEND -> handle(step, verb, id);
            case START -> start();
            case STOP, TRY_NOW -> post(verb);
            case PUT -> {
                String body = "order " + sent.size();
                sent.put(put(body), body);
            }
            case CLEAR -> clear();
            case FIX, BREAK -> fixed = step == Step.FIX;
        }
    }

    private void handle(Step step, String verb, String id) {
        if (id.isEmpty()) {
            return;
        }
        // A paused port holds a message for a moment whenever it tests whether the outage is over.
        Http answer = await().pollInSameThread().until(
                () -> post("messages/" + id + "/" + verb + (step == Step.RESEND ? "?place=BACKOUT" : "")),
                one -> !one.body.toString().contains("another consumer has it locked"));
        if (answer.status == 200) { // a message that never failed has no origin to go back to
            moved += step == Step.MOVE ? 1 : 0;
            requeued.add(id);
        }
        assertThat(answer.status).as("%s: %s", steps, answer.body).isIn(200, step == Step.RESEND ? 409 : 200);
    }

    private void start() {
        requeued.clear();
        Http answer = post("start");
        assertThat(answer.status).as("%s: %s", steps, answer.body).isEqualTo(200);
        assertThat(answer.body + " " + answer.answered.get("X-Backstop-Diagnosis")).doesNotContain("cannot");
    }

    /** As another program does. A running port has its queue open, and may have a message in hand. */
    private void clear() {
        if (port.getState().equals("STOPPED")) {
            cleared.addAll(idsOn("ORDERS"));
            await().ignoreExceptions().until(() -> {
                queueManager.mqsc("CLEAR QLOCAL(ORDERS)"); // refused while a poll has the queue open
                return depth("ORDERS") == 0;
            });
            pollQueues();
        }
    }

    private boolean isSettledWithoutAFalseFault() {
        JsonObject shown = get("/ports/" + PORT);
        assertThat(shown.getString("diagnosis")).as(steps.toString()).doesNotContainIgnoringCase("cannot");
        assertThat(shown.getString("condition").equals("Recovering") ? shown.getString("waitsFor") : "OUTAGE_CHECK")
                .as(steps.toString()).isEqualTo("OUTAGE_CHECK");
        return isSettled();
    }

    private void assertViewsAgree() throws IOException {
        pollQueues();
        JsonObject api = get("/ports/" + PORT);
        String condition = api.getString("condition");
        String page = console.page(PORT);
        PortRow row = console.overview(Http.OPERATOR).rows().get(0);
        String check = console.send("GET /check").toLowerCase(Locale.ROOT);

        assertThat(row.state()).isEqualTo(condition);
        assertThat(page).contains("data-status=\"" + PORT + ": " + condition + "\"");
        assertThat(row.diagnoses().stream().findFirst().map(Diagnosis::action).map(Diagnosis::sentence).orElse(""))
                .isEqualTo(api.getString("action"));
        if (condition.equals("Started")) {
            assertThat(check).doesNotContain("its condition is");
        } else {
            assertThat(check).contains(clause(api.getString("diagnosis")), clause(api.getString("action")));
            assertThat(page.toLowerCase(Locale.ROOT)).contains(clause(api.getString("diagnosis")));
        }
        assertThat(List.of(row.waiting().value(), row.backedOut().value()))
                .containsExactly((long) depth("ORDERS"), (long) depth("BOQ"));
        assertThat(page.contains("Moved by hand</dt><dd>" + moved + "<")).as("moved %d", moved).isEqualTo(moved > 0);
        assertAdviceFitsTheQueue(api, page);
        sent.keySet().forEach(this::assertHistoryEndsWhereItIs);
    }

    private static String clause(String sentence) {
        return sentence.substring(0, sentence.length() - 1).toLowerCase(Locale.ROOT);
    }

    private void assertAdviceFitsTheQueue(JsonObject api, String page) {
        String last = api.getString("lastFailedMessageId");
        boolean stoppedByIt = api.getString("stoppedBy").equals("POISON");
        boolean inTheWay = stoppedByIt && idsOn("ORDERS").contains(last) && !requeued.contains(last);
        if (stoppedByIt) {
            assertThat(api.getString("action").contains("move the message")).isEqualTo(inTheWay);
            assertThat(page.contains("data-message=\"" + last)).isEqualTo(inTheWay);
            assertThat(page.contains("Ready to start")).isEqualTo(!inTheWay);
        }
        List<JsonObject> hits = await().pollInSameThread().until(() -> get("/search?text=order"),
                found -> !found.getJsonObject("search").getString("state").equals("RUNNING"))
                .getJsonArray("hits").getValuesAs(JsonObject.class);
        assertThat(hits).filteredOn(hit -> hit.getString("state").equals("STOPPING_PORT")).hasSize(inTheWay ? 1 : 0);
        for (String queue : List.of("ORDERS", "BOQ", "ORDERS.TRASH")) {
            assertThat(hits).filteredOn(hit -> hit.getString("queue").equals(queue)).as(queue).hasSize(depth(queue));
        }
    }

    private void assertHistoryEndsWhereItIs(String id) {
        List<JsonObject> entries = get("/history?most=1000&messageId=" + id).getJsonArray("entries")
                .getValuesAs(JsonObject.class);
        boolean hasFailed = entries.stream().anyMatch(entry -> entry.getString("kind").equals("FAILURE"));
        String last = entries.isEmpty() ? "" : entries.get(0).getString("text");
        String what = sent.get(id) + ": " + entries;
        assertThat(last.contains("was processed")).as(what).isEqualTo(hasFailed && processed.contains(sent.get(id)));
        if (idsOn("BOQ").contains(id)) {
            assertThat(get("/history?kind=MOVE&messageId=" + id).getJsonArray("entries").getJsonObject(0)
                    .getString("text")).as(what).contains("moved to backout queue BOQ");
        } else if (idsOn("ORDERS.TRASH").contains(id)) {
            assertThat(last).as(what).contains("deleted");
        } else {
            assertThat(Stream.of(idsOn("ORDERS").contains(id), processed.contains(sent.get(id)), cleared.contains(id)))
                    .as(what).containsOnlyOnce(true);
        }
    }
}
