// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import java.io.StringReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandTextTest {
    private static String text(String json) {
        return CommandText.of(Json.createReader(new StringReader(json.replace('\'', '"'))).readObject());
    }

    private static String port(String fields) {
        return text("{'ports': [{'name': 'A', 'inputDepth': null, " + fields + "}]}");
    }

    @Test
    void portsFitsEightyColumnsAndKeepsTheWholeMessageId() {
        String id = "ID:" + "ab".repeat(24);

        assertThat(text("""
                {'ports': [{'name': 'LP.ORDERS', 'state': 'STOPPED', 'stoppedBy': 'POISON', 'destination': 'ORDERS',
                  'stateSince': '2026-01-02T03:04:05.123456789Z', 'delivered': 3, 'rolledBack': 3,
                  'lastFailedMessageId': '%s', 'inputDepth': 2, 'backoutDepth': 0, 'condition': 'Stopped'},
                 {'name': 'lp/a b', 'state': 'STARTED', 'stoppedBy': null, 'destination': 'A',
                  'stateSince': '2026-01-02T03:04:06Z', 'delivered': 70, 'rolledBack': 0, 'lastFailedMessageId': '',
                  'inputDepth': null, 'backoutDepth': null, 'condition': 'Started'}]}""".formatted(id)).lines())
                .containsExactly(
                        "PORT       STATE    SINCE                 QUEUE   WAITING  BACKOUT  DELIVERED  CONDITION",
                        "LP.ORDERS  STOPPED  2026-01-02T03:04:05Z  ORDERS  2        0        3          Stopped",
                        "  stopped by: POISON", "  failed deliveries: 3", "  last failed message: " + id,
                        "lp/a b     STARTED  2026-01-02T03:04:06Z  A       -        -        70         Started");
    }

    @Test
    void aPausedPortGetsTheLinesOfAPause() {
        assertThat(port("""
                'state': 'RECOVERING', 'condition': 'Paused', 'pausedSince': '2026-01-02T03:00:00.5Z',
                'nextAttempt': '2026-01-02T03:05:05.5Z', 'shortCause': 'SQLException: refused'""").lines().skip(2))
                .containsExactly("  condition: Paused", "  paused by an outage since: 2026-01-02T03:00:00Z",
                        "  cause: SQLException: refused", "  next attempt: 2026-01-02T03:05:05Z");
    }

    @Test
    void aWaitAtAMessageIsNoOutage() {
        assertThat(port("""
                'state': 'RECOVERING', 'condition': 'Retrying', 'pausedSince': '2026-01-02T03:00:00.5Z',
                'reason': 'waiting at message ID:1', 'waitingCount': 1""").lines().skip(3))
                .containsExactly("  waiting at a failed message since: 2026-01-02T03:00:00Z",
                        "  waiting for a retry: 1");
    }

    @Test
    void aFailingPortHasItsDiagnosisCauseAndMove() {
        assertThat(port("""
                'state': 'STARTED', 'condition': 'Failing', 'diagnosis': 'It fails.', 'action': 'Fix it.',
                'shortCause': 'shop.NoStock', 'failingCount': 30, 'firstMove': '2026-01-02T03:15:00.5Z'"""))
                .endsWith("  Failing\n  condition: Failing\n  diagnosis: It fails.\n  action: Fix it.\n"
                        + "  cause: shop.NoStock\n  keep failing: 30\n  earliest move: 2026-01-02T03:15:00Z\n");
    }

    @Test
    void aCauseIsShownOnce() {
        assertThat(port("'reason': '1 failed delivery; cause: shop.NoStock', 'shortCause': 'shop.NoStock'").lines()
                .skip(2)).containsExactly("  reason: 1 failed delivery; cause: shop.NoStock");
        assertThat(port("'problem': 'no bean', 'shortCause': 'no bean'").lines().skip(2))
                .containsExactly("  problem: no bean");
    }

    @Test
    void aCauseCannotControlTheTerminal() {
        assertThat(port("'shortCause': 'a\\u001b[2J\\nb'").lines().skip(2)).singleElement().asString()
                .doesNotContain("\u001b");
    }

    @Test
    void theColumnsLineUpIfMostNamesAreLong() {
        assertThat(text("""
                {'ports': [{'name': 'shop/OrderForwardingMessageListenerBean', 'state': 'STARTED', 'inputDepth': 0},
                 {'name': 'shop/OrderStoringAndForwardingMessageListenerBean', 'state': 'STARTED'}]}""").lines())
                .extracting(line -> line.indexOf("STA")).containsExactly(51, 51, 51);
    }

    @Test
    void showListsTheWaitingMessagesAndThenEachSettingOnce() {
        assertThat(text("""
                {'stateSince': '2026-01-02T03:04:05.123456789Z', 'settings': {'retryFor': '900'}, 'waitingCount': 1,
                 'waitingMessages': [{'messageId': 'ID:1', 'failures': 3, 'since': '2026-01-02T03:00:00.5Z',
                  'nextRetry': '2026-01-02T03:00:07.5Z', 'movesAt': '2026-01-02T03:15:00.5Z', 'cause': 'a.B: no'}],
                 'settingsInForce': [{'name': 'retryFor', 'value': '900', 'source': 'resource adapter',
                  'meaning': 'How long.', 'sourceLabel': 'all ports'}]}""")).isEqualTo("""
                stateSince: 2026-01-02T03:04:05Z
                waitingCount: 1

                WAITING MESSAGE  FAILURES  NEXT RETRY            EARLIEST MOVE         CAUSE
                ID:1             3         2026-01-02T03:00:07Z  2026-01-02T03:15:00Z  a.B: no

                SETTING   VALUE  SOURCE
                retryFor  900    resource adapter
                """);
    }

    @ParameterizedTest
    @CsvSource({"clocksRun, false, false", "condition, \"Paused\", false", "clocksRun, true, true"})
    void aMessageHasNoTimeForItsMoveInAPause(String field, String value, boolean shown) {
        String json = "{'%s': %s, 'waitingMessages': [{'messageId': 'ID:1', 'movesAt': '2026-01-02T03:15:00Z'}]}";

        assertThat(text(json.formatted(field, value)).contains("03:15")).isEqualTo(shown);
    }
}
