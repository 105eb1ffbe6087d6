// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands of several requests, against scripted answers. The server contract tests run them on the real console. */
class IncidentCommandsTest {

    private record Reply(int status, String outcome, String body) { }

    private static final Reply DONE = new Reply(200, "done", "ok");

    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final JSONObject job = new JSONObject(Map.of("action", "MOVE", "dryRun", false, "ports", List.of(),
            "started", "2026-01-02T03:04:05.678999Z"));
    private HttpServer server;
    private Map<String, String> environment;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/session", exchange -> reply(exchange, new Reply(200, "", "{\"token\":\"t\"}")));
        server.createContext("/", exchange -> {
            if (exchange.getRequestURI().getPath().equals("/api/jobs/j1")
                    && exchange.getRequestHeaders().getFirst("Accept").equals("application/json")) {
                reply(exchange, new Reply(200, "done", job.toString()));
                return;
            }
            asked.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)).strip());
            reply(exchange, Objects.requireNonNullElse(replies.poll(), DONE));
        });
        server.start();
        environment = Map.of("BACKSTOP_URL", "http://127.0.0.1:" + server.getAddress().getPort(), "BACKSTOP_USER",
                "alice", "BACKSTOP_PASSWORD_FILE", Files.writeString(directory.resolve("password"), "p").toString());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"start A lp/b, POST /api/start-ports port=A&port=lp%2Fb", "job-cancel j1, POST /api/jobs/j1/cancel",
        "job-resume j1, POST /api/jobs/j1/resume", "job-undo j1, POST /api/jobs/j1/undo",
        "stop P --server a@b, POST /api/ports/P/stop?server=a%40b", "servers, GET /api/fleet/servers",
        "fleet, GET /api/fleet/ports", "fleet lp/b, GET /api/fleet/ports/lp/b",
        "ports --fleet, GET /api/fleet/ports?missing=true", "retire lp/b, POST /api/retire-port?port=lp%2Fb",
        "move-waiting P --cause a.B, POST /api/move-waiting?cause=a.B&port=P",
        "waiting P --text 47, GET /api/waiting-messages?text=47&port=P", "test-webhook, POST /api/test-webhook",
        "delete-failed a b --confirm 2, POST /api/jobs/delete?confirm=2 id=a&id=b",
        "delete P a --permanently, POST /api/ports/P/messages/a/delete?permanently=true",
        "restore a, POST /api/deleted-message/restore?id=a",
        "job-original j1 --binary, GET /api/jobs/j1/original?binary=true",
        "edit-resend a, POST /api/failed-message/edit-and-resend?id=a new body",
        "queue-work P browse Q --json, POST /api/ports/P/queue-work?verb=browse&queue=Q&format=json",
        "redrive-all P --dry-run, POST /api/ports/P/redrive?dryRun=true"})
    void sendsOneRequest(String command, String request) {
        assertThat(run(command)).isEqualTo(ExitCode.DONE);
        assertThat(asked).containsExactly(request);
    }

    @ParameterizedTest
    @CsvSource({"stop P --this-server, POST /api/ports/P/stop?scope=server",
        "start A B --this-server, POST /api/start-ports?scope=server port=A&port=B",
        "resend-failed --all --this-server --most 1, POST /api/jobs/resend?scope=server&all=true&most=1",
        "resend-failed a --confirm 1-ab --per-second 0.5, POST /api/jobs/resend?confirm=1-ab&perSecond=0.5 id=a"})
    void aScopeALimitAndAConfirmationArePassedOn(String command, String request) {
        assertThat(run(command)).isEqualTo(ExitCode.DONE);
        assertThat(asked).endsWith(request);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop A B --server one", "stop A --server one --this-server", "move-failed a --most 0",
        "export-failed --all --fleet --this-server", "redrive-all P --most 00", "queue-work P move Q R --most 0",
        "resend-failed a --per-second 0.0", "redrive-all P --wait"})
    void aLimitOfZeroOrAContradictionSendsNothing(String command) {
        assertThat(run(command)).isEqualTo(ExitCode.USAGE);
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"redrive-all P --most 5, /api/ports/P/redrive, incomplete, REFUSED",
        "redrive-state P --wait, /api/ports/P/redrive, done, DONE", "resend-failed a, /api/jobs/j1, done, DONE",
        "job j1 --wait, /api/jobs/j1, incomplete, REFUSED", "job-undo j0, /api/jobs/j1, incomplete, REFUSED",
        "job-resume j1, /api/jobs/j1, incomplete, REFUSED", "job-undo j0, /api/jobs/j1, done, DONE",
        "redrive-all P, /api/ports/P/redrive, incomplete, REFUSED",
        "search x --port P, /api/search?port=P&text=x, done, DONE", "search x, /api/search?text=x, incomplete, REFUSED",
        "failed-messages --text x, /api/failed-messages?text=x, incomplete, REFUSED"})
    void waitsAndExitsWithTheOutcome(String command, String polled, String outcome, ExitCode code) {
        replies.addAll(List.of(new Reply(200, "running", "1"), new Reply(200, "running", "2"),
                new Reply(200, outcome, "3")));

        assertThat(run(command)).isEqualTo(code);
        assertThat(asked).hasSize(3).endsWith("GET " + polled);
        assertThat(out.toString(StandardCharsets.UTF_8).strip()).isEqualTo("3");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("1,000 of 3,000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "done"})
    void aDryRunShowsItsSelectionOnceWhetherOrNotItHasToWait(String outcome) {
        server.createContext("/api/jobs/delete", exchange -> {
            exchange.getResponseHeaders().add("X-Backstop-Notice", "Job+j1,Selected%3A+1+message,The+first%3A+a");
            reply(exchange, new Reply(200, outcome, "confirm: 1-ab"));
        });

        assertThat(run("delete-failed a --dry-run")).isEqualTo(ExitCode.DONE);
        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .containsOnlyOnce("Selected: 1 message", "The first: a");
    }

    @ParameterizedTest
    @CsvSource({"redrive-state P, incomplete", "resend-failed a --no-wait, running",
        "job-undo j0 --no-wait, running", "redrive-all P --no-wait, running"})
    void withoutWaitingTheOutcomeDoesNotCount(String command, String outcome) {
        replies.add(new Reply(200, outcome, "1"));

        assertThat(run(command)).isEqualTo(ExitCode.DONE);
        assertThat(asked).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resend-failed --no-wait", "export-failed"})
    void cancellingItsSearchEndsAnAction(String command) {
        replies.addAll(List.of(new Reply(200, "running", "1"), new Reply(200, "incomplete", "2")));

        assertThat(run(command + " --body-text x")).isEqualTo(ExitCode.REFUSED);
        assertThat(asked).containsOnly("GET /api/failed-messages?body=x&most=1");
        assertThat(out.size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resend-failed", "resend-failed --dry-run --json", "move-failed --target Q",
        "delete-failed --confirm 0", "export-failed", "failed-messages"})
    void anUnknownGroupIsRefusedBeforeAnythingIsDone(String command) {
        replies.addAll(List.of(new Reply(200, "running", page(0).body()), page(0)));

        assertThat(run(command + " --group nope")).isEqualTo(ExitCode.REFUSED);
        assertThat(asked).hasSize(2).containsOnly("GET /api/failed-messages?group=nope&most=1");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("no failure group nope", "failure-groups");
        assertThat(out.size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resend-failed", "move-failed --target Q", "delete-failed --confirm 2", "export-failed",
        "failed-messages"})
    void aGroupIsLookedForWhereTheCommandActs(String command) {
        Map.of("--fleet", "scope=fleet", "--port P", "port=P").forEach((option, parameter) -> {
            asked.clear();
            replies.addAll(List.of(page(2), page(2)));

            assertThat(run(command + " --group g " + option)).isEqualTo(ExitCode.DONE);
            assertThat(asked).hasSizeGreaterThan(1).allMatch(request -> request.contains(parameter));
            replies.clear();
        });
    }

    @Test
    void onlyAResendTakesAnOrigin() {
        assertThat(run("resend-failed a --origin LP.RATES")).isEqualTo(ExitCode.DONE);
        assertThat(asked).anyMatch(request -> request.contains("origin=LP.RATES"));
        assertThat(run("move-failed a --target Q --origin LP.RATES")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void aGroupOfAnotherPortIsNoMistake() {
        replies.addAll(List.of(page(0), page(3)));

        assertThat(run("resend-failed --group g --port P")).isEqualTo(ExitCode.DONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"move-waiting P", "retry-waiting P m1 --cause a.B"})
    void retryingMessagesAreSelectedInOneWay(String command) {
        assertThat(run(command)).isEqualTo(ExitCode.USAGE);
        assertThat(asked).isEmpty();
    }

    @Test
    void aKnownGroupIsResent() {
        replies.add(page(3));

        assertThat(run("resend-failed --group g")).isEqualTo(ExitCode.DONE);
        assertThat(asked).endsWith("POST /api/jobs/resend?group=g");
    }

    @ParameterizedTest
    @CsvSource({"resend-failed a, 9, 9 messages failed since", "resend-failed a --json, 1, 1 message failed since",
        "job j1, 2, backstop failed-messages --from 2026-01-02T03:04:05.678Z",
        "resend-failed a, 0, run: backstop job j1"})
    void aResendReportsTheFailuresSinceItStarted(String command, int failed, String note) {
        job.put("action", "RESEND");
        replies.addAll(List.of(DONE, page(failed)));

        assertThat(run(command)).isEqualTo(ExitCode.DONE);
        assertThat(asked).endsWith("GET /api/failed-messages?from=2026-01-02T03%3A04%3A05.678Z&most=1");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains(note);
        assertThat(out.toString(StandardCharsets.UTF_8).strip()).isEqualTo(DONE.body());
    }

    @Test
    void onlyFailuresOnTheJobsPortsAreCounted() {
        job.put("action", "RESEND").put("ports", List.of("A", "lp/b, c"));
        replies.addAll(List.of(DONE, page(0), page(3)));

        assertThat(run("job j1")).isEqualTo(ExitCode.DONE);
        assertThat(asked.subList(1, asked.size())).map(request -> request.replaceFirst(".*&", ""))
                .containsExactly("port=A", "port=lp%2Fb%2C%20c");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("3 messages failed", "--port lp/b")
                .doesNotContain("No new failures", "--port A");
    }

    @Test
    void theCommandAsksForRefusalsInItsOwnTerms() {
        List<String> audiences = new CopyOnWriteArrayList<>();
        server.createContext("/api/jobs", exchange -> {
            audiences.add(exchange.getRequestHeaders().getFirst("X-Backstop-Audience"));
            reply(exchange, new Reply(400, "", "--target is required"));
        });

        assertThat(run("move-failed a")).isEqualTo(ExitCode.USAGE);
        assertThat(audiences).containsExactly("command");
    }

    @Test
    void aResendSucceedsEvenIfNewFailuresCannotBeCounted() {
        job.put("action", "RESEND");
        replies.addAll(List.of(DONE, new Reply(500, "", "broken")));

        assertThat(run("resend-failed a")).isEqualTo(ExitCode.DONE);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("Could not check");
    }

    @ParameterizedTest
    @CsvSource({"RESEND, true", "MOVE, false"})
    void dryRunsAndMovesDoNotCountFailures(String action, boolean dryRun) {
        job.put("action", action).put("dryRun", dryRun);

        assertThat(run("job j1")).isEqualTo(ExitCode.DONE);
        assertThat(asked).hasSize(1);
    }

    @Test
    void messageLooksOnTheOtherQueuesUnlessAPlaceIsNamed() {
        replies.addAll(List.of(new Reply(404, "", "no"), new Reply(404, "", "no"), new Reply(409, "", "no BOQNAME")));

        assertThat(run("message P 1 --place INPUT")).isEqualTo(ExitCode.REFUSED);
        assertThat(run("message P 1 --body 9")).isEqualTo(ExitCode.DONE);
        assertThat(asked).endsWith("GET /api/ports/P/messages/1?body=9&place=DEAD_LETTER");
    }

    @ParameterizedTest
    @CsvSource({"queue-work P export Q, REFUSED", "export-failed a, REFUSED", "download a, DONE"})
    void anExportThatBrokeOffFails(String command, ExitCode code) {
        String body = "x".repeat(65_530) + "\nBSTP1601E this output is incomplete\n";
        replies.add(new Reply(200, "", body));

        assertThat(run(command)).isEqualTo(code);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(body);
    }

    @Test
    void jsonIsUtf8InTheCLocale() throws IOException {
        replies.add(new Reply(200, "", "\"Привет 注文\""));
        ProcessBuilder command = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", System.getProperty("java.class.path"), Commands.class.getName(), "message", "P", "1",
                "--json");
        command.environment().putAll(environment);
        command.environment().putAll(Map.of("LANG", "C", "LC_ALL", "C"));

        assertThat(command.start().getInputStream()).asString(StandardCharsets.UTF_8).contains("Привет 注文");
    }

    @ParameterizedTest
    @CsvSource({"resend-failed --port P, 1", "resend-failed a, 0", "export-failed --all, 1", "failed-message a, 0"})
    void aRequestIsRepeatedWhileTheConsoleReadsTheQueues(String command, int listings) {
        Reply reading = new Reply(409, "running", "The queues are still being read.");
        replies.addAll(Collections.nCopies(listings, page(3)));
        replies.addAll(List.of(reading, reading, new Reply(409, "", "No message matches.")));

        assertThat(run(command)).isEqualTo(ExitCode.REFUSED);
        assertThat(asked.subList(listings, asked.size())).hasSize(3).containsOnly(asked.get(listings));
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("No message matches.");
    }

    @Test
    void aConsoleThatNeverFinishesReadingEndsTheCommand() {
        replies.addAll(Collections.nCopies(500, new Reply(409, "running", "The queues are still being read.")));

        assertThat(run("failed-message a")).isEqualTo(ExitCode.REFUSED);
        assertThat(asked).hasSize(200);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("still being read");
    }

    @Test
    void textThatTheLocaleDestroyedIsRefusedWithTheCause() {
        assertThat(run("failed-messages --text M\ufffd\ufffdller")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("argument 3", "LC_ALL=C.UTF-8")
                .doesNotContain("ller");
    }

    @Test
    void aPasswordThatTheLocaleDestroyedIsRefusedWithTheCause() {
        CommandTree command = new CommandTree(System.in, Map.of("MQ_PASSWORD", "Gr\ufffd\ufffdn"), null);

        assertThat(command.execute(new PrintStream(out), new PrintStream(err), "ports"))
                .isEqualTo(ExitCode.USAGE.number());
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("MQ_PASSWORD", "LC_ALL=C.UTF-8");
    }

    private ExitCode run(String command) {
        return new Commands(new ByteArrayInputStream("new body".getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out), new PrintStream(err), environment).run(command.split(" "));
    }

    private static Reply page(int total) {
        return new Reply(200, "done", "{\"search\":{\"total\":7},\"total\":" + total + "}");
    }

    private static void reply(HttpExchange exchange, Reply reply) throws IOException {
        exchange.getResponseHeaders().add("X-Backstop-Outcome", reply.outcome());
        exchange.getResponseHeaders().add("X-Backstop-Job",
                exchange.getRequestURI().getPath().startsWith("/api/jobs") ? "j1" : "");
        exchange.getResponseHeaders().add("X-Backstop-Notice", "1%2C000+of+3%2C000");
        exchange.sendResponseHeaders(reply.status(), 0);
        exchange.getResponseBody().write(reply.body().getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }
}
