// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchSettingsTest {
    private static Properties properties(String... pairs) {
        Properties system = new Properties();
        Stream.of(pairs).map(pair -> pair.split("=", 2))
                .forEach(pair -> system.setProperty("backstop." + pair[0], pair[1]));
        return system;
    }

    @Test
    void readsTheUrlFromAFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("url"), "https://chat.example/T1\r\n", StandardCharsets.UTF_16);

        assertThat(WatchSettings.of(properties("webhook.urlFile=" + file, "webhook.consoleUrl=https://a.example/b")))
                .isEqualTo(new WatchSettings(Duration.ofSeconds(45), Optional.of(URI.create("https://chat.example/T1")),
                        Duration.ofSeconds(30), "https://a.example/b/"));
    }

    @Test
    void acceptsTheUrlBesideItsFileOnlyIfTheyAgree(@TempDir Path directory) throws IOException {
        String file = "webhook.urlFile=" + Files.writeString(directory.resolve("url"), "https://chat.example/secret\n");

        assertThat(WatchSettings.of(properties(file, "webhook.url=https://chat.example/secret")).webhook())
                .contains(URI.create("https://chat.example/secret"));
        assertThat(WatchSettings.problem(properties(file, "webhook.url=https://chat.example/secret2")))
                .contains("different addresses", "BACKSTOP_WEBHOOK_URL").doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({"webhook.uri=x, unknown property", "webhook.url=chat.example/secret, http or https",
        "webhook.url=https://a:secret@chat.example, without a user", "webhook.afterSeconds=5, has no effect",
        "flow.quietSeconds=0, from 1 to", "webhook.urlFile=no-such-file, cannot be read"})
    void namesAnInvalidPropertyWithoutQuotingTheUrl(String property, String problem) {
        assertThat(WatchSettings.problem(properties(property))).contains("BSTP2620W", problem).doesNotContain("secret");
    }
}
