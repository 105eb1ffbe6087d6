// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PausedPortTextTest {
    @Test
    void onlyAPausedPortGetsTheLinesOfAPause() {
        String text = PortText.format(Verb.PORTS, """
                name  state  pausedSince  nextAttempt  pauseCause
                A  RECOVERING  2026-01-02T03:00:00.5Z  2026-01-02T03:05:05.5Z  java.sql.SQLException: refused
                B  STARTED  -  -  -
                """);

        assertThat(text.lines().skip(2)).hasSize(4).startsWith("  paused by an outage since: 2026-01-02T03:00:00Z",
                "  cause: java.sql.SQLException: refused", "  next attempt: 2026-01-02T03:05:05Z");
    }

    @Test
    void aPortThatRecoversSaysWhy() {
        String text = PortText.format(Verb.PORTS, """
                name  state  pausedSince  reason
                A  RECOVERING  -  MQRC_NOT_AUTHORIZED 2035
                """);

        assertThat(text.lines().skip(2)).containsExactly("  reason: MQRC_NOT_AUTHORIZED 2035");
    }
}
