// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void aWaitAtAMessageIsNoOutage() {
        String text = PortText.format(Verb.PORTS, """
                name  state  pausedSince  reason  waitingCount
                A  RECOVERING  2026-01-02T03:00:00.5Z  waiting at message ID:1, which has failed  1
                """);

        assertThat(text.lines().skip(2)).containsExactly("  waiting at a failed message since: 2026-01-02T03:00:00Z",
                "  waiting for a retry: 1");
    }

    @Test
    void showListsTheWaitingMessagesBeforeTheSettings() {
        String text = PortText.format(Verb.SHOW, """
                waitingCount: 1
                waitingMessages:
                messageId  failures  since  failedSeconds  nextRetry  movesAt  cause
                ID:1  3  2026-01-02T03:00:00.5Z  3  2026-01-02T03:00:07.5Z  2026-01-02T03:15:00.5Z  a.B: no
                settingsInForce:
                name  value  source
                retryFor  900  admin object
                """);

        assertThat(text).isEqualTo("""
                waitingCount: 1

                WAITING MESSAGE  FAILURES  NEXT RETRY            EARLIEST MOVE         CAUSE
                ID:1             3         2026-01-02T03:00:07Z  2026-01-02T03:15:00Z  a.B: no

                SETTING   VALUE  SOURCE
                retryFor  900    admin object""");
    }

    @Test
    void showNamesASourceInTheReleasedWords() {
        assertThat(PortText.format(Verb.SHOW, """
                name: A
                settingsInForce:
                name  value  source  meaning  sourceLabel
                retryFor  900  resource adapter  How long.  all ports
                """)).endsWith("retryFor  900    resource adapter");
    }

    @Test
    void theConditionEndsTheRowAndFailingMessagesHaveTheirMove() {
        String text = PortText.format(Verb.PORTS, """
                name  state  condition  failingCount  firstMove
                A  STARTED  Failing  30  2026-01-02T03:15:00.5Z
                """);

        assertThat(text).endsWith("  Failing\n  condition: Failing\n  keep failing: 30\n"
                + "  earliest move: 2026-01-02T03:15:00Z");
    }

    @Test
    void aPortThatRecoversSaysWhy() {
        String text = PortText.format(Verb.PORTS, """
                name  state  pausedSince  reason
                A  RECOVERING  -  MQRC_NOT_AUTHORIZED 2035
                """);

        assertThat(text.lines().skip(2)).containsExactly("  reason: MQRC_NOT_AUTHORIZED 2035");
    }

    @ParameterizedTest
    @CsvSource({"clocksRun: false, false", "condition: Paused, false", "clocksRun: true, true"})
    void aMessageHasNoTimeForItsMoveInAPause(String line, boolean shown) {
        String text = line + "\nwaitingMessages:\nmessageId  movesAt\nID:1  2026-01-02T03:15:00Z";

        assertThat(PortText.format(Verb.WAITING, text).contains("03:15")).isEqualTo(shown);
    }

    @Test
    void aStopHasItsCause() {
        assertThat(PortText.format(Verb.PORTS, """
                name  state  stoppedBy  reason  condition
                A  STOPPED  POISON  1 failed delivery; cause: shop.NoStock  Stopped"""))
                .endsWith("  Stopped\n  stopped by: POISON\n  reason: 1 failed delivery; cause: shop.NoStock");
    }

    @Test
    void theColumnsLineUpIfMostNamesAreLong() {
        assertThat(PortText.format(Verb.PORTS, """
                name  state  condition
                shop/OrderForwardingMessageListenerBean  STARTED  Started
                shop/OrderStoringAndForwardingMessageListenerBean  STARTED  Started""").lines())
                .extracting(line -> line.indexOf("STA")).containsExactly(51, 51, 51);
    }

    @Test
    void aFailingPortHasItsDiagnosisAndCause() {
        assertThat(PortText.format(Verb.PORTS, """
                name  state  condition  diagnosis  action  shortCause
                A  STARTED  Failing  It fails.  Fix it.  shop.NoStock"""))
                .endsWith("  diagnosis: It fails.\n  action: Fix it.\n  cause: shop.NoStock");
    }
}
