// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import io.github.backstop.testing.KeptDir;
import jakarta.resource.ResourceException;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each way of connecting names the file and what is wrong with it. Every address is on loopback. */
@Tag("slow")
class FaultyChannelTableTest {
    private static EmbeddedQueueManager mq;

    @KeptDir
    Path directory;

    @BeforeAll
    static void start() {
        mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)\nDEFINE QLOCAL(Q)").start();
    }

    @AfterAll
    static void stop() {
        mq.close();
    }

    private static String table(String ports) {
        return """
                {"channel": [{"name": "APP", "type": "clientConnection",
                  "clientConnection": {"connection": [%s], "queueManager": "QM1"}}]}
                """.formatted(Stream.of(ports.split(" "))
                .map(port -> "{\"host\": \"127.0.0.1\", \"port\": " + port + "}")
                .collect(Collectors.joining(",")));
    }

    static Stream<Arguments> faults() {
        String good = table(String.valueOf(mq.port()));
        return Stream.of(
                fault("missing", null, "AMQ9516", "FileNotFoundException"),
                fault("doubled comma", good.replace("\"APP\",", "\"APP\",,"), "AMQ9695", "line 1"),
                fault("unknown attribute", good.replace("queueManager", "qmgr"), "AMQ9695", "attribute 'qmgr'"),
                fault("quoted port", table("\"" + mq.port() + "\""), "AMQ9696", "'port'"),
                fault("no entry", good.replace("QM1", "QM2"), "no entry matches", "entries for 'QM2'"),
                fault("byte order mark", "\ufeff" + good, "AMQ9695", "starts with a byte order mark"),
                fault("certificate label", good.replace("\"type\"",
                        "\"transmissionSecurity\": {\"certificateLabel\": \"orders\"}, \"type\""),
                        "2596", "sslKeyAlias"),
                fault("fault in a table that is split by address", table(mq.port() + " 1").replace("\"type\"",
                        "\"colour\": 1, \"type\""), "AMQ9695", "colour"));
    }

    private static Arguments fault(String name, String table, String code, String cause) {
        return Arguments.of(Named.of(name, table), code, cause);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theCommandsAndThePortNameTheFileAndTheCause(String table, String code, String cause) throws Exception {
        Path file = directory.resolve("ccdt.json");
        if (table != null) {
            Files.writeString(file, table);
        }
        String url = "file:" + file.toString().replace(File.separatorChar, '/');

        CommandRun doctor = run("doctor Q", url);

        assertThat(List.of(doctor.out(), run("put Q text", url).err(), dlqError(url), portLog(url)))
                .allSatisfy(text -> assertThat(text).contains("channel table " + url, code, cause)
                        .doesNotContain("linked exception"));
        assertThat(doctor.exitCode()).isNotZero();
        assertThat(doctor.out()).doesNotContain("DISPLAY CHANNEL");
        assertThat(Pattern.compile("file:(?:\\w:)?[^' :]*").matcher(doctor.out()).results().map(MatchResult::group))
                .as("no temporary copy is named").containsOnly(url);
    }

    @Test
    void aTableInUtf16IsNamedAsSuch() throws IOException {
        Path file = Files.writeString(directory.resolve("ccdt.json"), table("1"), StandardCharsets.UTF_16);

        assertThat(run("doctor", "file:" + file).out()).contains("save it as UTF-8");
    }

    @Test
    void otherLinkedExceptionsAreShownToo() throws Exception {
        String url = "file:" + Files.writeString(directory.resolve("ccdt.json"), table("1"));

        assertThat(List.of(run("doctor", url).out(), run("put Q text", url).err(), portLog(url))).allSatisfy(text ->
                assertThat(text).contains("2538", "AMQ9204", "ConnectException").doesNotContain("localhost(1414)"));
    }

    private static CommandRun run(String command, String url) {
        return CommandRun.of(Stream.concat(Stream.of(command.split(" ")),
                Stream.of("--queue-manager=QM1", "--property=ccdtURL=" + url)).toArray(String[]::new));
    }

    /** The dlq commands write to the process's own streams. */
    private static String dlqError(String url) {
        PrintStream before = System.err;
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        try {
            run("dlq browse Q", url);
        } finally {
            System.setErr(before);
        }
        return err.toString(StandardCharsets.UTF_8);
    }

    private static String portLog(String url) throws ResourceException {
        BackstopResourceAdapter adapter = new BackstopResourceAdapter();
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setResourceAdapter(adapter);
        spec.giveAll(Map.of("destination", "Q", "listenerPort", "LP.TABLE", "queueManager", "QM1", "ccdtURL", url));
        try (TestServer server = new TestServer(); AdapterLog log = new AdapterLog("io.github.backstop")) {
            adapter.start(server);
            try {
                adapter.endpointActivation(bean, spec);
                return await().until(() -> log.lines().stream()
                        .filter(line -> line.startsWith("BSTP0013W")).findFirst(), Optional::isPresent).orElseThrow();
            } finally {
                adapter.endpointDeactivation(bean, spec);
                bean.undeploy();
                adapter.stop();
            }
        }
    }
}
