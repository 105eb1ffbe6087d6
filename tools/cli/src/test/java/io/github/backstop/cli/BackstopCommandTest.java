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
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On a socket; what the console itself answers is tested where the console runs. */
class BackstopCommandTest {
    private static final String ID = "ID:" + "ab".repeat(24);

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private HttpServer server;
    private volatile int status = 200;
    private volatile String sent = "";
    private byte[] in = new byte[0];
    private Path password;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        password = Files.writeString(directory.resolve("password"), "s3cret\n");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().toString();
        asked.add(exchange.getRequestMethod() + " " + path + header(exchange, "X-Backstop-Token")
                + header(exchange, "Cookie"));
        sent = header(exchange, "Content-Type") + " " + new String(exchange.getRequestBody().readAllBytes(),
                StandardCharsets.UTF_8);
        boolean known = ("Basic " + Base64.getEncoder().encodeToString("alice:s3cret".getBytes(StandardCharsets.UTF_8)))
                .equals(exchange.getRequestHeaders().getFirst("Authorization"));
        boolean session = path.endsWith("/api/session");
        if (session) {
            exchange.getResponseHeaders().add("Set-Cookie", "BACKSTOP=c00kie; Path=/backstop; HttpOnly");
        }
        byte[] body = (session ? "{\"user\":\"alice\",\"token\":\"t0ken\"}"
                : path.contains("group=") ? "{\"total\":1}" : "what the server says\n")
                .getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Connection", "close"); // a reused one waits for a delayed ACK
        exchange.sendResponseHeaders(known ? session ? 200 : status : 401, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @ParameterizedTest
    @CsvSource({"passed, DONE", "failed, REFUSED", "'', REFUSED"})
    void aCheckSucceedsOnlyIfTheConsoleSaysThatItHasPassed(String result, ExitCode expected) throws Exception {
        server.createContext("/backstop/api/check", exchange -> {
            exchange.getResponseHeaders().add(result.isEmpty() ? "X-Other" : "X-Backstop-Check", result);
            answer(exchange);
        });

        assertThat(run("check", "--fleet", "--accept", "NO_TLS")).isEqualTo(expected);
        assertThat(asked).containsExactly("GET /backstop/api/check?scope=fleet&accept=NO_TLS");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("what the server says");
    }

    @Test
    void aConsoleOfAnotherReleaseIsNamed() throws Exception {
        server.createContext("/backstop/api/fleet/servers", exchange -> {
            exchange.getResponseHeaders().add("X-Backstop-Release", "9.9.9");
            answer(exchange);
        });

        assertThat(run("servers")).isEqualTo(ExitCode.DONE);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("the console is 9.9.9.");
    }

    @ParameterizedTest
    @CsvSource({"500, X-Backstop-Release, REFUSED", "503, X-Backstop-Release, REFUSED", "503, X-Other, UNREACHABLE",
        "406, X-Backstop-Release, UNREACHABLE", "415, X-Backstop-Release, UNREACHABLE"})
    void anUnusualStatusKeepsItsExitCode(int answered, String header, ExitCode expected) throws Exception {
        status = answered;
        server.createContext("/backstop/api/fleet/servers", exchange -> {
            exchange.getResponseHeaders().add(header, "9.9.9");
            answer(exchange);
        });

        assertThat(run("servers")).isEqualTo(expected);
    }

    private static String header(HttpExchange exchange, String name) {
        String value = exchange.getRequestHeaders().getFirst(name);
        return value == null ? "" : " " + value;
    }

    private ExitCode run(String... words) throws Exception {
        return command(Map.of(), withLogin(words));
    }

    private String[] withLogin(String... words) {
        List<String> all = new ArrayList<>(List.of("--url", "http://127.0.0.1:" + server.getAddress().getPort()
                + "/backstop", "--user", "alice", "--password-file", password.toString()));
        all.addAll(List.of(words));
        return all.toArray(String[]::new);
    }

    private ExitCode command(Map<String, String> environment, String... words) throws Exception {
        out.reset();
        err.reset();
        asked.clear();
        return new Commands(new ByteArrayInputStream(in), new PrintStream(out, true),
                new PrintStream(err, true), environment)
                .run(words);
    }

    @ParameterizedTest
    @CsvSource({"show lp/a b, /ports/lp/a%20b", "events LP, /ports/LP/history", "messages LP, /ports/LP/messages",
        "message LP@ID, /ports/LP/messages/ID", "dead-letter LP@ID, /ports/LP/dead-letters/ID"})
    void readsWithOneRequest(String words, String path) throws Exception {
        String[] parts = words.split(" ", 2);
        String[] operands = parts[1].split("@");
        List<String> all = new ArrayList<>(List.of(parts[0]));
        all.addAll(List.of(operands));

        assertThat(run(all.toArray(String[]::new))).isEqualTo(ExitCode.DONE);

        assertThat(asked).containsExactly("GET /backstop/api" + path);
        assertThat(out).hasToString("what the server says" + System.lineSeparator());
    }

    @Test
    void listsPortsAsATableUnlessJsonIsWanted() throws Exception {
        run("ports");
        assertThat(asked.get(0)).startsWith("GET /backstop/api/ports?fields=name,state,");
        run("ports", "--json");
        assertThat(asked).containsExactly("GET /backstop/api/ports");
    }

    @Test
    void changesInASessionWithItsTokenAndCookie() throws Exception {
        assertThat(run("move", "LP", ID)).isEqualTo(ExitCode.DONE);

        assertThat(asked).containsExactly("GET /backstop/api/session", "POST /backstop/api/ports/LP/messages/"
                + ID.replace(":", "%3A") + "/move t0ken BACKSTOP=c00kie");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "stop"})
    void startsAndStops(String verb) throws Exception {
        assertThat(run(verb, "LP")).isEqualTo(ExitCode.DONE);
        assertThat(asked.get(1)).isEqualTo("POST /backstop/api/ports/LP/" + verb + " t0ken BACKSTOP=c00kie");
    }

    @Test
    void resendsFromTheBackoutQueueUnlessToldOtherwise() throws Exception {
        run("resend", "LP", "ID:1");
        assertThat(asked.get(1)).contains("/resend?place=BACKOUT ");
        run("resend", "--place", "DEAD_LETTER", "LP", "ID:1");
        assertThat(asked.get(1)).contains("/resend?place=DEAD_LETTER ");
        run("messages", "LP", "--place", "BACKOUT", "--most", "7");
        assertThat(asked.get(0)).endsWith("/messages?place=BACKOUT&most=7");
    }

    @Test
    void sendsDeadLettersBackOneByOneOrByAFilter() throws Exception {
        run("dead-letters", "LP", "--filter", "DESTQ(A B)");
        assertThat(asked).containsExactly("GET /backstop/api/ports/LP/dead-letters?filter=DESTQ%28A%20B%29");
        run("redrive", "LP", "ID:1");
        assertThat(asked.get(1)).startsWith("POST /backstop/api/ports/LP/dead-letters/ID%3A1/redrive ");
        run("redrive-all", "LP", "--filter", "REASON(2053)", "--per-second", "50", "--most", "7", "--dry-run");
        assertThat(asked.get(1)).startsWith("POST /backstop/api/ports/LP/redrive?dryRun=true&filter=REASON%282053%29"
                + "&most=7&perSecond=50 ");
        run("redrive-state", "LP");
        assertThat(asked).containsExactly("GET /backstop/api/ports/LP/redrive");
        run("redrive-cancel", "LP");
        assertThat(asked.get(1)).startsWith("POST /backstop/api/ports/LP/redrive/cancel ");
    }

    @ParameterizedTest
    @CsvSource({"browse DLQ --body 64 --most 5, verb=browse&queue=DLQ&body=64&most=5",
        "copy DLQ A/B --id ID:1, verb=copy&queue=DLQ&target=A%2FB&messageId=ID%3A1",
        "move ORDERS.BOQ ORDERS, verb=move&queue=ORDERS.BOQ&target=ORDERS", "export A, verb=export&queue=A",
        "delete A --most 1, verb=delete&queue=A&most=1"})
    void worksOnQueuesAsTheApiDoes(String words, String query) throws Exception {
        in = "nobody wants it".getBytes(StandardCharsets.UTF_8);
        assertThat(run(("queue-work lp/a " + words).split(" "))).isEqualTo(ExitCode.DONE);
        assertThat(asked.get(1)).startsWith("POST /backstop/api/ports/lp/a/queue-work?" + query + " ");
        assertThat(sent).isEqualTo(" text/plain; charset=UTF-8 ");
    }

    @Test
    void importsWhatItFindsOnTheStandardInput() throws Exception {
        in = "MQMESSAGE 1\nFormat=\u00e4\nEND\n".getBytes(StandardCharsets.UTF_8);
        assertThat(run("queue-work", "LP", "import", "A")).isEqualTo(ExitCode.DONE);
        assertThat(asked.get(1)).startsWith("POST /backstop/api/ports/LP/queue-work?verb=import&queue=A ");
        assertThat(sent).isEqualTo(" text/plain; charset=UTF-8 MQMESSAGE 1\nFormat=\u00e4\nEND\n");
    }

    @ParameterizedTest
    @CsvSource({"409, REFUSED", "404, REFUSED", "403, REFUSED", "500, UNREACHABLE", "302, UNREACHABLE"})
    void saysOnTheStandardErrorWhatWasRefused(int answer, ExitCode expected) throws Exception {
        status = answer;
        assertThat(run("stop", "LP")).isEqualTo(expected);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString()).contains(expected == ExitCode.REFUSED ? "what the server says" : "" + answer);
    }

    @Test
    void aWrongPasswordIsNoLogin() throws Exception {
        Files.writeString(password, "wrong");
        assertThat(run("ports")).isEqualTo(ExitCode.NOT_LOGGED_IN);
        assertThat(err.toString()).contains("Login failed", "Check the user name and the password");
        assertThat(run("stop", "LP")).isEqualTo(ExitCode.NOT_LOGGED_IN);
        assertThat(asked).containsExactly("GET /backstop/api/session");
    }

    @Test
    void aChangeThatWasNeverSentIsNotDone() throws Exception {
        server.createContext("/backstop/api/session", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("<html>Sign in</html>".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });

        assertThat(run("stop", "LP")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(err.toString()).contains("no console answers at http://127.0.0.1");
        assertThat(asked).isEmpty();
    }

    @Test
    void aRefusedSessionIsToldInWords() throws Exception {
        server.createContext("/backstop/api/session", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json;charset=UTF-8");
            exchange.sendResponseHeaders(403, 0);
            exchange.getResponseBody().write("{\"message\":\"No role.\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });

        assertThat(run("stop", "LP")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString().strip()).isEqualTo("No role.");
    }

    @Test
    void saysSoWhenNobodyAnswers() throws Exception {
        server.stop(0);
        assertThat(run("ports")).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(err.toString()).contains("no console answers at http://127.0.0.1");
    }

    @ParameterizedTest
    @CsvSource({"'', command is missing", "eat LP, no command eat", "start, takes PORT", "move LP, takes PORT ID",
        "queue-work LP browse, takes PORT VERB QUEUE [TARGET]",
        "ports --colour red, no option --colour", "messages LP --most, Missing required parameter",
        "ports --password s3cret, seen by everybody", "ports --url ftp://x, not an HTTP"})
    void whatCannotBeUnderstoodIsSaidBeforeAnybodyIsAsked(String words, String why) throws Exception {
        assertThat(run(words.isEmpty() ? new String[0] : words.split(" "))).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains(why);
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Verb.class)
    @Tag("tools")
    void eachOptionIsSentOrRefused(Verb verb) throws Exception {
        String command = verb + (verb.takes(0) ? "" : verb.takes(1) ? " LP" : verb.takes(2) ? " LP ID" : " LP move Q");
        command += verb.operands().equals("PORT [ID]") ? " ID" : "";
        // one tree for all options, because building it takes longer than a request
        CommandTree tree = new CommandTree(new ByteArrayInputStream(in), Map.of(), null);
        for (VerbOption option : VerbOption.values()) {
            asked.clear();
            err.reset();
            String given = option.flag() + (option.isSwitch() ? "" : "=7");
            String[] words = withLogin((command + " " + given).split(" "));
            if (tree.execute(new PrintStream(out), new PrintStream(err), words) == ExitCode.USAGE.number()) {
                assertThat(asked).as(given).isEmpty();
                assertThat(err.toString()).contains(option.flag());
            } else {
                assertThat(asked).as(given).filteredOn(request -> !verb.changes() || request.startsWith("POST"))
                        .last().asString().containsPattern(option == VerbOption.FLEET ? "scope=fleet|fleet/ports"
                                : option.parameter() + "=(7|true|server)");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue-work P delete Q --most 3 --dry-run", "delete P ID --place BACKOUT --dry-run",
        "--dry-run queue-work P move Q R", "queue-work P delete Q --most 3 --filter DESTQ(NOTHING)",
        "redrive-all P --id ID", "queue-work P move Q R --id ", "queue-work P move Q R --id=", "redrive P ",
        "redrive-all P --filter ", "redrive-all P --filter --dry-run", "redrive-all P --dry-run=",
        "redrive-all P --most 0.5", "redrive-all P --most 1 --most 9", "queue-work P import Q --id ID",
        "messages P --filter X", "messages P --most abc", "messages P --place BACKOUT --most 3000"})
    void aLimitThatWouldBeIgnoredIsRefusedBeforeAnyRequest(String words) throws Exception {
        assertThat(run(words.split(" ", -1))).isEqualTo(ExitCode.USAGE);
        assertThat(asked).isEmpty();
    }

    @Test
    void optionsMayPrecedeTheCommand() throws Exception {
        run("--place", "BACKOUT", "--json", "--most=7", "messages", "@stop");
        assertThat(asked).containsExactly("GET /backstop/api/ports/%40stop/messages?place=BACKOUT&most=7");
    }

    @Test
    void aPasswordIsNeitherGuessedNorTakenFromNowhere() throws Exception {
        assertThat(command(Map.of("BACKSTOP_USER", "alice"), "ports")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("no terminal to ask");
        assertThat(command(Map.of(), "ports")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("no user was given");
        assertThat(command(Map.of("BACKSTOP_USER", "alice", "BACKSTOP_PASSWORD_FILE", "/no/such/file"), "ports"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(err.toString()).contains("cannot be read");
    }

    @Test
    void theEnvironmentCountsWhereAnOptionIsMissing() throws Exception {
        assertThat(command(Map.of("BACKSTOP_USER", "alice", "BACKSTOP_PASSWORD_FILE", password.toString(),
                "BACKSTOP_URL", "http://127.0.0.1:" + server.getAddress().getPort()), "show", "LP"))
                .isEqualTo(ExitCode.DONE);
        assertThat(asked).containsExactly("GET /api/ports/LP");
    }

    @Test
    void helpNamesEveryCommand() throws Exception {
        assertThat(command(Map.of(), "--help")).isEqualTo(ExitCode.DONE);
        for (Verb verb : Verb.values()) {
            assertThat(out.toString()).contains("\n  " + verb);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"try-now", "dismiss-outage"})
    void actsOnAPausedPort(String command) throws Exception {
        assertThat(run(command, "LP")).isEqualTo(ExitCode.DONE);
        assertThat(asked.get(asked.size() - 1)).startsWith("POST /backstop/api/ports/LP/" + command + " t0ken");

        status = 409;
        assertThat(run(command, "LP")).isEqualTo(ExitCode.REFUSED);
    }

    @Test
    void listsRetriesAndMovesWaitingMessages() throws Exception {
        assertThat(run("waiting", "lp/a")).isEqualTo(ExitCode.DONE);
        assertThat(asked).containsExactly("GET /backstop/api/waiting-messages?port=lp%2Fa");
        assertThat(run("retry-waiting", "LP", "m1")).isEqualTo(ExitCode.DONE);
        assertThat(asked).last().asString().startsWith("POST /backstop/api/retry-waiting?port=LP&id=m1 t0ken");
        assertThat(run("move-waiting", "LP", "m1", "--server", "two")).isEqualTo(ExitCode.DONE);
        assertThat(asked).last().asString().startsWith("POST /backstop/api/move-waiting?server=two&port=LP&id=m1 ");
    }

    @Test
    void splitsGroupsAndErasesAHistory() throws Exception {
        assertThat(run("failure-groups", "--split")).isEqualTo(ExitCode.DONE);
        assertThat(asked).containsExactly("GET /backstop/api/failure-groups?split=true");

        assertThat(run("erase-history", "m1")).isEqualTo(ExitCode.DONE);
        assertThat(asked.get(asked.size() - 1)).startsWith("POST /backstop/api/erase-history?id=m1 t0ken");
    }
}
