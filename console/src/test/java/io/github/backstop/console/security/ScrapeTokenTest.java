// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.DefaultLogins;
import io.github.backstop.console.testing.Http;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScrapeTokenTest {

    private static final String TOKEN = "0123456789abcdef";

    @AfterEach
    void forget() {
        System.clearProperty(ScrapeToken.PROPERTY);
        System.clearProperty(ScrapeToken.FILE_PROPERTY);
    }

    private static int status(String path, String header) throws Exception {
        Http http = Http.get(path, null).header("Authorization", header);
        LoginFilter filter = new LoginFilter();
        filter.logins = DefaultLogins.INSTANCE;
        filter.doFilter(http.request(), http.response(), (request, response) -> { });
        return http.status;
    }

    @Test
    void theTokenOpensTheMetrics() throws Exception {
        System.setProperty(ScrapeToken.PROPERTY, TOKEN);

        assertThat(status("/metrics", "Bearer " + TOKEN)).isEqualTo(200);
    }

    @Test
    void theTokenOpensNothingElse() throws Exception {
        System.setProperty(ScrapeToken.PROPERTY, TOKEN);

        assertThat(status("/ports", "Bearer " + TOKEN)).isEqualTo(401);
    }

    @Test
    void anotherTokenOpensNothing() throws Exception {
        System.setProperty(ScrapeToken.PROPERTY, TOKEN);

        assertThat(status("/metrics", "Bearer " + TOKEN + "0")).isEqualTo(401);
        assertThat(status("/metrics", "Bearer ")).isEqualTo(401);
    }

    @Test
    void aTokenThatIsTooShortOpensNothing() throws Exception {
        System.setProperty(ScrapeToken.PROPERTY, TOKEN.substring(1));

        assertThat(status("/metrics", "Bearer " + TOKEN.substring(1))).isEqualTo(401);
    }

    @Test
    void withoutATokenAnEmptyOneOpensNothing() throws Exception {
        assertThat(status("/metrics", "Bearer ")).isEqualTo(401);
    }

    @Test
    void aTokenFileIsReadForEachScrapeAndABadOneOpensNothing(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("scrape token");
        System.setProperty(ScrapeToken.FILE_PROPERTY, file.toString());
        assertThat(status("/metrics", "Bearer " + TOKEN)).isEqualTo(401);
        for (String good : List.of(TOKEN, TOKEN + "\n", "\ufeff" + TOKEN + " \r\n\r\n")) {
            Files.writeString(file, good);
            assertThat(status("/metrics", "Bearer " + TOKEN)).isEqualTo(200);
            assertThat(status("/metrics", "Bearer x" + TOKEN)).isEqualTo(401);
        }
        Files.writeString(file, "\ufeff" + TOKEN + "\r\n", StandardCharsets.UTF_16LE);
        assertThat(status("/metrics", "Bearer " + TOKEN)).isEqualTo(200);
        for (String bad : List.of("", "short", TOKEN + "\n" + TOKEN, TOKEN.repeat(300), TOKEN + "\0")) {
            Files.writeString(file, bad);
            assertThat(status("/metrics", "Bearer " + bad)).isEqualTo(401);
            assertThat(status("/metrics", "Bearer " + TOKEN)).isEqualTo(401);
        }
    }
}
