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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that accepts a request, and then sends nothing or only the start of its answer. */
class SilentServerTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final HttpServer server;
    private final Path token;

    SilentServerTest(@TempDir Path directory) throws IOException {
        token = Files.writeString(directory.resolve("token"), "a.b.c");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/nothing", exchange -> { });
        server.createContext("/headers", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('x');
            exchange.getResponseBody().flush();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ExitCode ports(String path, String seconds) throws Exception {
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        return new Commands(InputStream.nullInputStream(), out, out, Map.of()).run("ports", "--url",
                "http://127.0.0.1:" + server.getAddress().getPort() + path, "--token-file", token.toString(),
                "--timeout", seconds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/nothing", "/headers"})
    void theCommandGivesUpAndNamesTheOption(String path) throws Exception {
        assertThat(ports(path, "1")).isEqualTo(ExitCode.UNREACHABLE);

        assertThat(output.toString(StandardCharsets.UTF_8)).contains("no console answers", "--timeout");
    }

    @Test
    void theCommandDoesNotAskForHttp2WhoseSilentConnectionPayaraCloses() throws Exception {
        List<String> headers = new CopyOnWriteArrayList<>();
        server.createContext("/any", exchange -> {
            headers.addAll(exchange.getRequestHeaders().keySet());
            exchange.close();
        });

        ports("/any", "60");

        assertThat(headers).contains("Authorization").doesNotContain("Upgrade");
    }

    @Test
    void aLimitOfZeroIsRefused() throws Exception {
        assertThat(ports("/nothing", "0")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void byDefaultOnlyAChangeWaitsForLongerThanAMinute() {
        ConsoleOptions options = new ConsoleOptions(Map.of());

        assertThat(options.timeout(Verb.PORTS)).isLessThan(Duration.ofMinutes(1));
        assertThat(options.timeout(Verb.STOP)).isGreaterThan(Duration.ofHours(1));
    }
}
