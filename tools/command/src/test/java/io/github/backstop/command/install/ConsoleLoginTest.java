// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Which login {@code install} presents to the console. */
class ConsoleLoginTest {
    @TempDir
    Path directory;

    private final Set<String> logins = ConcurrentHashMap.newKeySet();
    private HttpServer console;

    @BeforeEach
    void start() throws IOException {
        Files.writeString(directory.resolve("password"), "pa$$ word\n");
        Files.writeString(directory.resolve("token"), "a.b.c\n");
        console = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        console.createContext("/backstop/", exchange -> {
            String[] login = exchange.getRequestHeaders().getFirst("Authorization").split(" ");
            logins.add(login[0].equals("Basic") ? new String(Base64.getDecoder().decode(login[1]), UTF_8) : login[1]);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"token\": \"for a change\"}".getBytes(UTF_8));
            exchange.close();
        });
        console.start();
    }

    @AfterEach
    void stop() {
        console.stop(0);
    }

    /** The shell has both kinds of login, as that of an operator may. */
    private HttpPortConsole console(String options) throws Exception {
        String url = "--url=http://127.0.0.1:" + console.getAddress().getPort() + "/backstop ";
        String[] words = Stream.of((url + options).strip().split(" "))
                .map(word -> word.replace("-file=", "-file=" + directory + "/")).toArray(String[]::new);
        return CommandLine.populateCommand(new ConsoleLogin(), words).console(null, "from the file",
                Map.of("BACKSTOP_USER", "exported", "BACKSTOP_TOKEN_FILE", "exported"));
    }

    @ParameterizedTest
    @CsvSource({"'', operator:from the file", "--user=ann --password-file=password, ann:pa$$ word",
        "--password-file=password, exported:pa$$ word", "--token-file=token, a.b.c"})
    void eachRequestHasTheLoginThatWasAskedFor(String options, String login) throws Exception {
        HttpPortConsole ports = console(options);
        ports.ports();
        ports.apply("LP.ORDERS");

        assertThat(logins).containsExactly(login);
    }

    @ParameterizedTest
    @CsvSource({"--user=ann --token-file=token, not both", "--password-file=password --token-file=token, not both",
        "--token-file=missing, missing", "--user=ann --password-file=missing, missing"})
    void anUnclearLoginIsRefusedBeforeAnyChange(String options, String reason) {
        assertThatThrownBy(() -> console(options)).isInstanceOf(RefusedException.class).hasMessageContaining(reason);
    }
}
