// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.ibm.mq.MQException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What depends on the JVM's locale and heap: the command in a JVM of its own, with {@code -Xmx256m}. */
@ClientTest
@Tag("adapter")
class ProgramProcessTest {
    @TempDir
    private Path directory;
    private Site site;

    private record Run(int exit, List<String> errors) { }

    @BeforeEach
    void open() throws MQException {
        site = new Site("");
    }

    @AfterEach
    void close() throws MQException {
        site.close();
    }

    private Run run(Path input, String... arguments) throws Exception {
        ProcessBuilder builder = JavaProcess.of(DlqProgram.class, arguments).directory(directory.toFile())
                .redirectInput(input.toFile()).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.command().addAll(1, List.of("-Duser.language=tr", "-Duser.country=TR"));
        builder.environment().put("MQSERVER", "SYSTEM.DEF.SVRCONN/TCP/127.0.0.1(" + site.queueManager().port() + ")");
        Process process = builder.start();
        List<String> errors = process.errorReader().lines().filter(line -> !line.startsWith("Picked up")).toList();
        return new Run(process.waitFor(), errors);
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("input"), text);
    }

    @Test
    void importConnectsInATurkishLocale() throws Exception {
        Run run = run(file("A FMT MQSTR\nS \"claim 42\"\n"), "import", "DLQ");

        assertThat(run.exit()).as("%s", run.errors()).isZero();
        assertThat(site.depth("DLQ")).isEqualTo(1);
    }

    @Test
    void theHandlerConnectsInATurkishLocale() throws Exception {
        Run run = run(file("wait(no)\naction(discard)\n"), "handle");

        assertThat(run.exit()).as("%s", run.errors()).isZero();
    }

    @Test
    void anOversizedRulesFileIsRefusedInOneLine() throws Exception {
        Path rules = directory.resolve("large.rul");
        try (RandomAccessFile sparse = new RandomAccessFile(rules.toFile(), "rw")) {
            sparse.setLength(300_000_000);
        }
        Run run = run(file(""), "handle", "--rules", rules.toString());

        assertThat(run.errors()).singleElement().asString().contains(rules.toString(), "1 MiB");
        assertThat(run.exit()).isEqualTo(2);
    }

    @Test
    void aMessageThatDoesNotFitTheHeapStaysAndIsReportedInOneLine() throws Exception {
        site.close();
        site = new Site("""
                ALTER QMGR MAXMSGL(104857600)
                ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) MAXMSGL(104857600)
                ALTER QLOCAL(DLQ) MAXMSGL(104857600)
                DEFINE QLOCAL(OTHER) MAXMSGL(104857600)
                """);
        site.plain("x".repeat(19 << 20));
        ProcessBuilder builder = JavaProcess.of(DlqProgram.class, "move", "DLQ", "OTHER",
                "--address", "127.0.0.1(" + site.queueManager().port() + ")");
        builder.command().replaceAll(word -> word.startsWith("-Xmx") ? "-Xmx64m" : word);

        Process process = builder.start();

        assertThat(process.errorReader().lines()).filteredOn(line -> !line.matches("Picked up.*|move: still running.*"))
                .singleElement().asString().contains("BSTP0615E", "-Xmx");
        assertThat(process.waitFor()).isOne();
        assertThat(site.depth("DLQ")).isOne();
        assertThat(site.depth("OTHER")).isZero();
    }

    /** The program ends before it has read the 300 MB, which breaks the pipe. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOversizedMessageIsRefusedInOneLine(boolean dmpmqmsg) throws Exception {
        String start = dmpmqmsg ? "A FMT MQSTR\n" : "MQMESSAGE 1\nData=";
        String data = "A".repeat(60_000);
        byte[] block = (dmpmqmsg ? "S \"" + data + "\"\n" : data).getBytes(StandardCharsets.US_ASCII);
        Path errors = directory.resolve("errors");
        Process process = JavaProcess.of(DlqProgram.class, "import", "DLQ", "--address",
                "127.0.0.1(" + site.queueManager().port() + ")").redirectError(errors.toFile()).start();
        assertThatIOException().isThrownBy(() -> {
            process.getOutputStream().write(start.getBytes(StandardCharsets.US_ASCII));
            for (long sent = 0; sent < 300_000_000; sent += block.length) {
                process.getOutputStream().write(block);
            }
        });

        assertThat(process.waitFor()).isEqualTo(2);
        assertThat(Files.readAllLines(errors)).filteredOn(line -> !line.matches("Picked up.*|import: still running.*"))
                .singleElement().asString().contains("standard input", "MiB", "limit");
        assertThat(site.depth("DLQ")).isZero();
    }
}
