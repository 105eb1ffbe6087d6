// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokenFileTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private Path file;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("token"), "\ufeffa.b-c._d \r\n");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            asked.add(exchange.getRequestMethod() + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ExitCode move(Map<String, String> environment, String... options) throws Exception {
        PrintStream out = new PrintStream(output, true);
        return new Commands(InputStream.nullInputStream(), out, out, environment).run(Stream.concat(
                Stream.of("move", "LP", "ID:4711", "--url", "http://127.0.0.1:" + server.getAddress().getPort()),
                Stream.of(options)).toArray(String[]::new));
    }

    /** No request is made: the file of the secret is missing, and is read only once the address has passed. */
    @ParameterizedTest
    @ValueSource(strings = {"--token-file=missing", "--user=alice --password-file=missing"})
    void aSecretGoesToAnotherHostOnlyWithTlsOrOnRequest(String login) throws Exception {
        assertThat(move(Map.of(), (login + " --url=http://192.0.2.1/backstop").split(" "))).isEqualTo(ExitCode.USAGE);
        assertThat(output.toString()).contains("clear text", "BACKSTOP_LOGIN_ALLOWCLEARTEXT=true");

        output.reset();
        move(Map.of(), (login + " --url=https://192.0.2.1/backstop").split(" "));
        move(Map.of("BACKSTOP_LOGIN_ALLOWCLEARTEXT", "true"), (login + " --url=http://192.0.2.1/backstop").split(" "));
        assertThat(output.toString()).contains("missing").doesNotContain("clear text");
    }

    @Test
    void aChangeTakesOneRequest() throws Exception {
        assertThat(move(Map.of("BACKSTOP_USER", "alice"), "--token-file", file.toString())).isEqualTo(ExitCode.DONE);
        assertThat(move(Map.of("BACKSTOP_TOKEN_FILE", file.toString()))).isEqualTo(ExitCode.DONE);

        assertThat(asked).containsExactly("POST Bearer a.b-c._d", "POST Bearer a.b-c._d");
    }

    @Test
    void aUserOnTheCommandLineWinsOverATokenInTheEnvironment() throws Exception {
        move(Map.of("BACKSTOP_TOKEN_FILE", file.toString()), "--user", "alice", "--password-file", file.toString());

        assertThat(asked).singleElement().asString().startsWith("GET Basic ");
    }

    @Test
    void aTokenAndAUserOfEqualRankAreRefused() throws Exception {
        assertThat(move(Map.of(), "--token-file", file.toString(), "--user", "alice")).isEqualTo(ExitCode.USAGE);
        assertThat(move(Map.of("BACKSTOP_TOKEN_FILE", file.toString(), "BACKSTOP_USER", "alice")))
                .isEqualTo(ExitCode.USAGE);
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\"s3cret\"", "Bearer s3cret", "{\"access_token\":\"s3cret\"}"})
    void aFileWithAnythingElseIsRefusedAndNotShown(String content) throws Exception {
        Files.writeString(file, content);

        assertThat(move(Map.of(), "--token-file", file.toString())).isEqualTo(ExitCode.USAGE);
        assertThat(output.toString()).contains("--token-file").doesNotContain("s3cret");
        assertThat(asked).isEmpty();
    }
}
