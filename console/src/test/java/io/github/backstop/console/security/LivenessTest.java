// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.console.signals.HealthServlet;
import io.github.backstop.console.testing.DefaultLogins;
import io.github.backstop.console.testing.Http;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fault in the console's settings must not make Kubernetes kill a server that consumes. */
class LivenessTest {
    private final LoginFilter filter = new LoginFilter();

    @AfterEach
    void stop() {
        filter.destroy();
    }

    @Test
    void aBrokenOrMissingRolesFileLeavesTheConsoleOpen(@TempDir Path directory) throws Exception {
        Path broken = Files.writeString(directory.resolve("roles"), "operator group claims LP.CLAIMS");
        for (Path file : new Path[] {broken, directory.resolve("missing")}) {
            filter.destroy();
            start("BACKSTOP_LOGIN_ROLESFILE", file.toString());

            assertThat(status("/health/live")).isEqualTo(200);
            assertThat(status("/health/started")).isEqualTo(200);
            assertThat(status("/health/ready")).isEqualTo(200);
            assertThat(status("/api")).isEqualTo(401);
        }
    }

    @Test
    void anInvalidLoginSettingClosesEverythingButLiveness() throws Exception {
        start("BACKSTOP_LOGIN_METHODS", "saml");

        assertThat(status("/health/live")).isEqualTo(200);
        assertThat(status("/health/started")).isEqualTo(200);
        for (String path : new String[] {"/health/ready", "/api", "/login", "/metrics", ""}) {
            assertThat(status(path)).as(path).isEqualTo(503);
        }
    }

    @Test
    void aFilterThatGetsNoJournalStillClosesTheConsole() throws Exception {
        filter.init();

        assertThat(status("/health/live")).isEqualTo(200);
        assertThat(status("/api")).isEqualTo(503);
    }

    @Test
    void anInvalidCauseForReadinessFailsReadinessAlone() throws Exception {
        start("BACKSTOP_LOGIN_METHODS", "password");
        System.setProperty("backstop.health.down", "VENOM");
        try {
            assertThat(status("/health/live")).isEqualTo(200);
            assertThat(status("/health/ready")).isEqualTo(503);
        } finally {
            System.clearProperty("backstop.health.down");
        }
    }

    @Test
    void everyLoginSettingHasAVariable() {
        assertThat(LoginSettings.NAMES).allSatisfy(name -> assertThat(new ServerProperties(new Properties(),
                Map.of("BACKSTOP_LOGIN_" + name.toUpperCase(Locale.ROOT).replace('.', '_'), "value")).all())
                .containsOnlyKeys(LoginSettings.PREFIX + name));
    }

    private void start(String variable, String value) {
        filter.journal = DefaultLogins.closedJournal();
        filter.start(new ServerProperties(new Properties(), Map.of(variable, value)));
    }

    private int status(String path) throws IOException, ServletException {
        HealthServlet health = new HealthServlet();
        health.init();
        Http http = Http.get(path, null);
        filter.doFilter(http.request(), http.response(), health::service);
        return http.status;
    }
}
