// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import io.github.backstop.cli.ConsoleRequests;
import io.github.backstop.dlq.Departure;
import io.github.backstop.dlq.Departures;
import io.github.backstop.dlq.HandlerMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.json.JSONArray;
import org.json.JSONObject;

/**
 * Tells a console what {@code dlq} has moved or deleted, for the messages' histories. {@code dlq} is also the tool for
 * when no server runs, so the report has its own thread, and its failure is only a warning.
 */
final class HistoryReport implements Departures {
    private static final int MOVES_PER_REQUEST = 1000;
    /** The handler can take a dead letter before its port has recorded it. */
    private static final Duration DELAY = Duration.ofSeconds(1);

    private record Waiting(Departure departure, long dueNanos) { }

    private final ConsoleRequests console;
    private final Consumer<String> warnings;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sending;
    private String problem = "";
    private boolean loginRefused;

    private HistoryReport(ConsoleRequests console, Consumer<String> warnings) {
        this.console = console;
        this.warnings = warnings;
        sending = sender.scheduleWithFixedDelay(() -> send(System.nanoTime()), 0, DELAY.toMillis() / 2,
                TimeUnit.MILLISECONDS);
    }

    /** @param environment names the console and the login, as for the commands that use the console */
    static Departures open(Map<String, String> environment, Consumer<String> warnings) {
        Predicate<String> isSet = name -> !environment.getOrDefault("BACKSTOP_" + name, "").isBlank();
        if (!isSet.test("TOKEN_FILE") && !(isSet.test("USER") && isSet.test("PASSWORD_FILE"))) {
            if (isSet.test("URL") || isSet.test("USER")) {
                warnings.accept(HandlerMessage.NOT_REPORTED.line(
                        "The login to the console is incomplete, and dlq does not ask for its password."));
            }
            return UNTOLD;
        }
        try {
            return new HistoryReport(ConsoleRequests.unattended(environment), warnings);
        } catch (ConsoleRequests.DeniedException | IllegalArgumentException unusable) {
            warnings.accept(HandlerMessage.NOT_REPORTED.line(unusable.getMessage()));
            return UNTOLD;
        }
    }

    @Override
    public void add(Departure departure) {
        waiting.add(new Waiting(departure, System.nanoTime() + DELAY.toNanos()));
    }

    @Override
    public void close() {
        sending.cancel(false);
        sender.shutdown();
        send(System.nanoTime() + DELAY.toNanos());
    }

    private synchronized void send(long untilNanos) {
        for (JSONArray moves = due(untilNanos); !moves.isEmpty(); moves = due(untilNanos)) {
            if (!loginRefused) {
                post(moves);
            }
        }
    }

    private JSONArray due(long untilNanos) {
        JSONArray moves = new JSONArray();
        while (moves.length() < MOVES_PER_REQUEST && !waiting.isEmpty() && waiting.peek().dueNanos - untilNanos <= 0) {
            Departure next = waiting.remove().departure;
            moves.put(new JSONObject().put("messageId", next.messageId()).put("fingerprint", next.fingerprint())
                    .put("correlId", next.correlId()).put("began", next.began().toString()).put("text", next.text())
                    .put("target", next.target()));
        }
        return moves;
    }

    /** Nothing is repeated: after a lost answer, that would record a move twice. */
    private void post(JSONArray moves) {
        try {
            console.post("api/report-moves", "application/json", moves.toString());
            problem = "";
        } catch (IOException | ConsoleRequests.DeniedException | RuntimeException failed) {
            // A silent console would hold up the command's end once for each further request.
            waiting.clear();
            loginRefused = failed instanceof ConsoleRequests.LoginRefusedException;
            String sentence = Objects.toString(failed.getMessage(), failed.toString()).replaceFirst("\\.?$", ".");
            if (!problem.equals(sentence)) {
                warnings.accept(HandlerMessage.NOT_REPORTED.line(sentence));
            }
            problem = sentence;
        } catch (InterruptedException interrupted) {
            waiting.clear();
            Thread.currentThread().interrupt();
        }
    }
}
