// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.headers.MQDLH;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.dlq.Departure;
import io.github.backstop.dlq.Departures;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code backstop dlq} tells a console, and that it works without one. */
@Timeout(180)
class HistoryReportTest {
    private final List<JSONObject> reported = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final Map<String, String> environment = new HashMap<>();
    private volatile int status = 200;
    private HttpServer console;

    @TempDir
    private Path directory;

    @BeforeEach
    void startConsole() throws IOException {
        console = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        console.createContext("/backstop/api/", this::answer);
        console.start();
        environment.putAll(Map.of("BACKSTOP_URL", "http://127.0.0.1:" + console.getAddress().getPort() + "/backstop",
                "BACKSTOP_USER", "alice",
                "BACKSTOP_PASSWORD_FILE", Files.writeString(directory.resolve("password"), "secret\n").toString()));
    }

    @AfterEach
    void stopConsole() {
        console.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        int answered = status;
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (answered == 200 && exchange.getRequestURI().getPath().endsWith("/report-moves")) {
            new JSONArray(body).forEach(move -> reported.add((JSONObject) move));
        }
        requests.incrementAndGet();
        byte[] json = "{\"token\":\"t\",\"message\":\"the journal is unavailable\"}".getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(answered, json.length);
        exchange.getResponseBody().write(json);
        exchange.close();
    }

    private List<String> reported(String field) {
        return reported.stream().map(move -> move.getString(field)).toList();
    }

    private static Departure departure(String id) {
        return new Departure(id, "", "", Instant.now(), "deleted permanently from BOQ", "");
    }

    @Test
    void eachMoveIsReportedOnceAndInItsOrder() {
        List<String> ids = IntStream.range(0, 2500).mapToObj(number -> "ID:" + number).toList();
        try (Departures report = HistoryReport.open(environment, warnings::add)) {
            ids.forEach(id -> report.add(departure(id)));
        }

        assertThat(reported("messageId")).isEqualTo(ids);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"503, the journal is unavailable., ID:2", "401, refuses the login., ''"})
    void aReportGoesOnAfterAnOutageButNotAfterARefusedLogin(int refusal, String cause, String later) {
        status = refusal;
        try (Departures report = HistoryReport.open(environment, warnings::add)) {
            report.add(departure("ID:1"));
            await().until(() -> !warnings.isEmpty());
            status = 200;
            report.add(departure("ID:2"));
        }

        assertThat(String.join("", reported("messageId"))).isEqualTo(later);
        assertThat(warnings).singleElement().asString().startsWith("BSTP0608W").contains(cause);
    }

    @ParameterizedTest
    @CsvSource({"BACKSTOP_URL, http://127.0.0.1:80800/backstop", "BACKSTOP_URL, 127.0.0.1:8080",
        "BACKSTOP_PASSWORD_FILE, missing"})
    void aMistakenSettingIsOnlyAWarning(String variable, String value) {
        environment.put(variable, value);
        try (Departures report = HistoryReport.open(environment, warnings::add)) {
            report.add(departure("ID:1"));
        }

        assertThat(warnings).singleElement().asString().startsWith("BSTP0608W");
    }

    @ParameterizedTest
    @CsvSource({"'BACKSTOP_URL BACKSTOP_USER BACKSTOP_PASSWORD_FILE', 0", "BACKSTOP_PASSWORD_FILE, 1",
        "BACKSTOP_USER, 1"})
    void withoutAWholeLoginNothingIsSentOrAskedFor(String missing, int warned) {
        environment.keySet().removeAll(List.of(missing.split(" ")));
        try (Departures report = HistoryReport.open(environment, warnings::add)) {
            report.add(departure("ID:1"));
        }

        assertThat(requests).hasValue(0);
        assertThat(warnings).hasSize(warned).allMatch(line -> line.contains("incomplete"));
    }

    @ParameterizedTest
    @Tag("tools")
    @CsvSource({"move DLQ OTHER, moved from DLQ to OTHER, OTHER",
        "move DLQ OTHER --batch, moved from DLQ to OTHER, OTHER",
        "delete DLQ --most 3, deleted permanently from DLQ, ''",
        "handle DLQ --rules rules, sent from DLQ to queue OTHER by the rule in line 2, ''"})
    void theCommandsThatTakeMessagesReportThem(String line, String text, String target) throws Exception {
        try (EmbeddedQueueManager mq = queueManager()) {
            List<String> ids = putDeadLetters(mq, 3);
            Instant before = Instant.now();

            run(mq, line, 0);

            assertThat(reported("messageId")).isEqualTo(ids);
            assertThat(reported("text")).containsOnly(text);
            assertThat(reported("target")).containsOnly(target);
            assertThat(reported("began")).map(Instant::parse).isSorted().allMatch(before::isBefore);
        }
    }

    @Test
    @Tag("tools")
    void aCopyAndARefusedMoveReportNothingAndAMoveNeedsNoConsole() throws Exception {
        try (EmbeddedQueueManager mq = queueManager()) {
            putDeadLetters(mq, 3);
            run(mq, "copy DLQ OTHER", 0);
            run(mq, "move DLQ NOWHERE", 1);
            assertThat(requests).hasValue(0);

            console.stop(0);
            run(mq, "move DLQ OTHER", 0);

            assertThat(mq.queue("OTHER").browse()).hasSize(6);
            assertThat(output()).containsOnlyOnce("BSTP0608W").contains("No console answers");
        }
    }

    @ParameterizedTest
    @Tag("tools")
    @ValueSource(strings = {"move DLQ OTHER", "handle DLQ --rules rules"})
    void afterSigtermExactlyTheMovedMessagesAreReported(String line) throws Exception {
        try (EmbeddedQueueManager mq = queueManager()) {
            putDeadLetters(mq, 5000);
            Process command = start(mq, line);
            while (mq.queue("OTHER").browse().isEmpty() && command.isAlive()) {
                Thread.onSpinWait();
            }
            command.destroy();
            command.waitFor();

            assertThat(reported("messageId")).isNotEmpty().isEqualTo(mq.queue("OTHER").browse().stream()
                    .map(message -> id(message.descriptor().messageId())).toList());
            assertThat(mq.queue("DLQ").browse()).isNotEmpty()
                    .allMatch(message -> message.descriptor().backoutCount() == 0);
        }
    }

    private static EmbeddedQueueManager queueManager() {
        return EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(DLQ)\nDEFINE QLOCAL(OTHER)").start();
    }

    private static String id(byte[] messageId) {
        return "ID:" + HexFormat.of().formatHex(messageId);
    }

    private static List<String> putDeadLetters(EmbeddedQueueManager mq, int count) throws Exception {
        MQQueueManager manager = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + mq.port() + ")"))
                .baseConnection();
        MQQueue queue = manager.accessQueue("DLQ", CMQC.MQOO_OUTPUT);
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            MQMessage letter = new MQMessage();
            letter.format = CMQC.MQFMT_DEAD_LETTER_HEADER;
            MQDLH header = new MQDLH();
            header.setDestQName("OTHER");
            header.write(letter);
            queue.put(letter);
            ids.add(id(letter.messageId));
        }
        manager.disconnect();
        return ids;
    }

    private void run(EmbeddedQueueManager mq, String line, int exitCode) throws Exception {
        assertThat(start(mq, line).waitFor()).as("%s", output()).isEqualTo(exitCode);
    }

    /** Only a JVM of its own has the environment, and can be ended. */
    private Process start(EmbeddedQueueManager mq, String line) throws IOException {
        Files.writeString(directory.resolve("rules"), "WAIT(NO)\nACTION(RETRY)\n");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), Backstop.class.getName(), "dlq"));
        command.addAll(List.of((line + " --address=127.0.0.1(" + mq.port() + ")").split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().putAll(environment);
        return builder.start();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }
}
