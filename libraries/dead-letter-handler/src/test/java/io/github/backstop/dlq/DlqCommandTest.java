// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.TlsQueueManager;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands against a queue manager that requires mutual TLS and a password. */
@Tag("slow")
class DlqCommandTest {
    @TempDir
    private static Path directory;
    private static TlsQueueManager server;
    private static Path connectionFile;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void start() throws Exception {
        server = TlsQueueManager.start(directory, "DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(OTHER)");
        connectionFile = Files.write(directory.resolve("qm1.properties"),
                server.properties().entrySet().stream().map(Object::toString).toList());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void putTwoMessages() throws Exception {
        server.queueManager().discardMessages();
        try (Connection connection = new MqConnector(server.properties()).connection()) {
            Session session = connection.createSession();
            for (String body : List.of("a \"b\"", "c")) {
                session.createProducer(session.createQueue("BOQ")).send(session.createTextMessage(body));
            }
        }
    }

    private int run(String arguments) {
        Terminal terminal = new Terminal(
                new ByteArrayInputStream("WAIT(NO)\nACTION(RETRY)".getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of());
        return DlqProgram.run(terminal, Stream.concat(Arrays.stream(arguments.split(" ")),
                        Stream.of("--connection", connectionFile.toString())).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            browse BOQ          | /messages/1/fields/MQRFH2.mcd.Msd | jms_text | 2
            browse OTHER        | /messages                         | []       | 2
            copy BOQ OTHER      | /count                            | 2        | 2
            move BOQ OTHER      | /count                            | 2        | 0
            delete BOQ --most 1 | /count                            | 1        | 1
            handle BOQ          | /removed                          | 0        | 2
            """)
    void printsItsResultAsJson(String arguments, String pointer, String value, int depth) {
        assertThat(run(arguments + " --json")).as("%s", err).isZero();

        assertThat(new JSONObject(out.toString(StandardCharsets.UTF_8)).query(pointer)).hasToString(value);
        assertThat(server.queueManager().queue("BOQ").depth()).isEqualTo(depth);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --id=                             | 2 | --id must not be empty
            --most -1                         | 2 | --most must be 1 or more
            --most 1 --most 2                 | 2 | only once
            --dry-run                         | 2 | --dry-run
            --body 5                          | 2 | --body
            --cipher=                         | 2 | must not be empty
            --property password=sesame        | 2 | password is confidential
            --property sslPeerNam=CN=QM1      | 2 | did you mean sslPeerName?
            --property sslPeerName=CN=OTHER   | 1 | AMQ9636
            --user=                           | 2 | a password needs --user
            --user nobody                     | 3 | 2035
            """)
    void movesNothingWhenAnOptionIsWrong(String options, int code, String message) {
        assertThat(run("move BOQ OTHER " + options)).isEqualTo(code);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains(message).doesNotContain(TlsQueueManager.SECRET);
        assertThat(server.queueManager().queue("BOQ").depth()).isEqualTo(2);
    }

    @Test
    void exportsInTheFormatOfDmpmqmsg() {
        assertThat(run("export BOQ --format dmpmqmsg")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("A MSI ").doesNotContain("MQMESSAGE");
    }
}
