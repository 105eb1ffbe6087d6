// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenWaitingMessage;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two errors of one class from one line, as a database's driver throws them. Only an operator ends the delays. */
@Tag("slow")
class RetryingGroupsTest extends Incident {

    private static final String PORT = "LP.ORDERS";

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    private TestServer console;
    private ListenerPortMXBean port;

    @BeforeEach
    void openConsole() {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        console = new TestServer(MBEANS, journal, directory);
        fixed = true;
        failure = body -> new IllegalStateException(new SQLException(body.contains("bad") ? "null value in column"
                : "relation does not exist", body.contains("bad") ? "23502" : "42P01"));
    }

    @AfterEach
    void closeConsole() {
        console.failures.close();
    }

    private void retrying(String... bodies) throws Exception {
        activate("ORDERS", spec -> {
            spec.setRetryFor("86400");
            spec.setRedeliveryDelay("3600000");
            spec.setKeepOrder("false");
        });
        port = io.github.backstop.ra.server.Ports.awaitState(PORT, "STARTED");
        for (String body : bodies) {
            sender.put("ORDERS", Sender.text("hopeless " + body), Sender.text("good"));
        }
        await().until(() -> port.getWaitingCount() == bodies.length && port.getCommitted() == bodies.length);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mask card-numbers", "hide port LP.ORDERS"})
    void moveAllTakesOneErrorAndItsGroupIsTheSameOnTheBackoutQueue(String rule) throws Exception {
        rules.set(rule);
        retrying("1", "2", "bad 3", "4", "bad 5");
        String page = console.page(PORT);
        List<String> groups = Pattern.compile("move-group\" data-cause=\"([^\"]+)").matcher(page).results()
                .map(button -> button.group(1)).toList();
        assertThat(groups).hasSize(2);
        assertThat(page).containsSubsequence("SQL state 42P01", "data-count=\"3\"", "SQL state 23502",
                "data-count=\"2\"");
        assertThat(page.contains("null value")).isEqualTo(rule.startsWith("mask"));
        assertThat(port.getWaitingCauses()).isEqualTo(Map.of("java.sql.SQLException", 5L));
        assertThat(console.text("/waiting-messages?port=" + PORT))
                .containsSubsequence(groups.get(1), "SQL state 23502", "waitingMessages:");

        assertThat(console.send("POST /move-waiting?port=" + PORT + "&cause=" + groups.get(1))).contains("move 2 ");
        awaitDepth("BOQ", 2);
        await().until(() -> port.getWaitingCount() == 3);
        assertThat(console.send("POST /move-waiting?port=" + PORT + "&cause=java.sql.SQLException"))
                .contains("move 3 ");
        awaitDepth("BOQ", 5);

        assertThat(list(MessageQuery.of(PORT, groups.get(0)))).hasSize(3);
        assertThat(list(MessageQuery.of(PORT, groups.get(1)))).hasSize(2);
    }

    @Test
    void withoutACauseTheHistoryNamesTheBeansThread() throws Exception {
        AtomicReference<String> thread = new AtomicReference<>();
        failure = body -> {
            thread.set(Thread.currentThread().getName());
            return new IllegalStateException(new XAException());
        };
        retrying("1");

        await().untilAsserted(() -> assertThat(journal.history(HistoryQuery.latest(1).kinds(JournalEntry.Kind.FAILURE)))
                .anyMatch(entry -> entry.failure().orElseThrow().trace().contains("for the thread " + thread.get())));
    }

    @Test
    void aBackedOutGroupDatesFromItsFirstFailure() throws Exception {
        retrying("1");
        OpenWaitingMessage message = port.getWaitingMessages().get(0);
        port.retryWaiting(message.getMessageId(), "olga");
        await().until(() -> port.getRolledBack() == 2 && port.getWaitingCount() == 1);
        port.moveWaiting(message.getMessageId(), "olga");
        awaitDepth("BOQ", 1);
        console.failures.messages().refresh();

        assertThat(MessagePages.of(console, Http.get("/failures", null).as(Http.VIEWER))).containsPattern(
                "\"First\">\\s*<time datetime=\"" + Instant.parse(message.getSince()).truncatedTo(ChronoUnit.MILLIS));
    }

    @Test
    void anOperatorFindsAnOrderNumberInTheBodyButNoMaskedValue() throws Exception {
        rules.set("mask card-numbers");
        retrying("ORD-4711 card 4111111111111111", "ORD-4712");

        assertThat(MessagePages.search(console, "ord-4711", Http.OPERATOR)).contains("1 message on input", "Retrying",
                port.getWaitingMessages().get(0).getMessageId());
        assertThat(MessagePages.search(console, "ord-4711", Http.VIEWER))
                .contains("No matches in what could be read", "No body was searched");
        assertThat(MessagePages.search(console, "4111111111111111", Http.OPERATOR)).contains("No messages match");
    }

    @Test
    void aViewersListByTextSaysWhatWasNotSearched() {
        String list = "GET /failed-messages?text=ord-4711";

        await().until(() -> console.send(list, Http.VIEWER), answer -> answer.contains("No body was searched"));
        assertThat(console.send(list)).startsWith("200").doesNotContain("No body was searched");
    }

    @Test
    void theBodiesOfAHiddenPortAreNotSearched() throws Exception {
        rules.set("hide port LP.ORDERS");
        retrying("ORD-4711");

        assertThat(MessagePages.search(console, "ORD-4711", Http.OPERATOR))
                .contains("No matches in what could be read", "The privacy file hides LP.ORDERS");
    }
}
