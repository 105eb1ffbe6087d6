// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.servers.RatingService.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * A fault of the service that the beans call. The ledger shows at the end that it cost no message.
 *
 * @param number of the fault in its run
 */
record ChaosServiceOutage(ChaosRun run, int number) {
    /** More than the usual BOTHRESH allows. */
    private static final int FAILURES = 4;
    private static final int INPUTS = 12;
    private static final int FULL = 30;

    void play(ChaosFault.Kind kind) throws Exception {
        // so that in an outage of all messages, no earlier one still succeeds
        for (String queue : run.inputs()) {
            awaitThat(queue + " drains", () -> !run.ledger().hasGoodInput(queue));
        }
        switch (kind) {
            case PARTIAL_OUTAGE -> failSome();
            case MAINTENANCE_PAGE -> showMaintenancePage();
            case INPUT_QUEUE_FULL -> fillInputQueues();
            default -> throw new IllegalArgumentException(kind.name());
        }
    }

    private void failSome() throws Exception {
        run.service().answer(() -> Answer.UNAVAILABLE);
        List<String> waiting = send("WAITING").stream().filter(text -> !text.endsWith("poison")).toList();
        // Poison stays in this list: if it is the first to need the service, the port waits at it.
        List<String> ordered = send("ORDERED");
        List<String> failing = waiting.stream().filter(text -> text.contains(rated())).toList();
        String first = ordered.stream().filter(text -> text.contains(rated())).findFirst().orElseThrow();
        awaitThat("each is retried", () -> run.service().calls(first) >= FAILURES
                && failing.stream().allMatch(text -> run.service().calls(text) >= FAILURES));

        String later = run.ledger().send("WAITING", number, "");
        String good = later.endsWith("poison") ? run.ledger().send("WAITING", number, "") : later;
        awaitThat("the others pass", () -> run.database().hasRow(good) && run.database().rows()
                .containsAll(waiting.stream().filter(text -> !failing.contains(text)).toList()));
        assertThat(run.database().rows()).as("what is behind the first failure on ORDERED")
                .doesNotContainAnyElementsOf(ordered.subList(ordered.indexOf(first), ordered.size()));
        run.service().heal();
    }

    /** Every third input needs the service. */
    private List<String> send(String queue) throws IOException, MQException {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < INPUTS; i++) {
            texts.add(run.ledger().send(queue, number, i % 3 == 1 ? rated() : ""));
        }
        return texts;
    }

    private void showMaintenancePage() throws Exception {
        run.service().answer(() -> Answer.MAINTENANCE_PAGE);
        run.sitOut(number, () -> run.ledger().feed(number, rated()));
        run.service().heal();
    }

    private void fillInputQueues() throws Exception {
        run.service().refuseConnections();
        limitDepth(FULL);
        run.sitOut(number, this::fill);
        run.service().heal();
        for (String queue : run.inputs()) {
            awaitThat(queue + " drains although it is full", () -> run.queueManager().depth(queue) < FULL / 2);
        }
        limitDepth(ChaosQueueManager.ROOMY);
    }

    /** Like a sender that retries, it also takes the room that a failing delivery frees for a moment. */
    private void fill() throws IOException, MQException {
        for (String queue : run.inputs()) {
            try {
                while (true) {
                    run.ledger().send(queue, number, rated());
                }
            } catch (MQException e) {
                if (e.getReason() != CMQC.MQRC_Q_FULL) {
                    throw e;
                }
            }
        }
    }

    private void limitDepth(int maximum) throws Exception {
        for (String queue : run.inputs()) {
            run.queueManager().limitDepth(queue, maximum);
        }
    }

    private String rated() {
        return "-rated" + run.service().port();
    }

    private void awaitThat(String what, Callable<Boolean> condition) {
        assertThat(ChaosRun.eventually(condition)).as("fault %d: %s", number, what).isTrue();
    }
}
