// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.Sql;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String BODY = Notification.json(new Trouble(new Trouble.Key(Trouble.Kind.STOPPED, "A"), true,
            "A", "Port A was stopped.", "no stock", 0), "one", "https://console.example/", NOW);

    private static Journal journal;
    private final WebhookReceiver chat = new WebhookReceiver();

    @BeforeAll
    static void openJournal(@TempDir Path directory) {
        journal = Journal.inDirectory(directory, MBeanServerFactory.newMBeanServer());
        await().until(journal::flush);
    }

    @AfterAll
    static void closeJournal() {
        journal.close();
    }

    @AfterEach
    void close() {
        chat.close();
        update("delete from backstop_notification");
    }

    private static void update(String sql) {
        journal.database().transaction(connection -> Sql.update(connection, sql));
    }

    private static JsonObject json(String text) {
        return Json.createReader(new StringReader(text)).readObject();
    }

    private Outbox outbox() {
        return new Outbox(journal.database(), new Webhook(chat.settings(0).webhook().orElseThrow(), wait -> { }));
    }

    private void recordAndSend() {
        Outbox outbox = outbox();
        add(outbox, BODY);
        outbox.send(NOW);
    }

    private static void add(Outbox outbox, String body) {
        journal.database().transaction(connection -> {
            outbox.add(connection, body);
            return null;
        });
    }

    private JsonObject receivedAt(String path) {
        chat.path = path;
        recordAndSend();
        return chat.accepted.get(0);
    }

    @Test
    void googleChatGetsTheTextAlone() {
        assertThat(receivedAt("/v1/spaces/AAAA/messages?key=k&token=t"))
                .isEqualTo(json("{\"text\":\"Port A was stopped. https://console.example/port?name=A\"}"));
    }

    @Test
    void aPortAndACauseInAnyLanguageArriveWhole() {
        String port = "Aufträge & 订单";
        String cause = "O'Brien 檜山 C:\\in a~b 😀";
        Outbox outbox = outbox();
        add(outbox, Notification.json(new Trouble(new Trouble.Key(Trouble.Kind.STOPPED, port), true, port,
                "Port " + port + " was stopped.", cause, 0), "one", "https://console.example/", NOW));
        outbox.send(NOW);

        assertThat(chat.accepted.get(0).values()).contains(Json.createValue(port), Json.createValue(cause),
                Json.createValue("https://console.example/port?name=Auftr%C3%A4ge+%26+%E8%AE%A2%E5%8D%95"));
    }

    @Test
    void teamsGetsACardBesideTheUsualFields() {
        assertThat(receivedAt("/workflows/1/triggers/manual/paths/invoke?api-version=1&sig=s"))
                .containsAllEntriesOf(json(BODY)).containsAllEntriesOf(json("""
                {"type": "message", "attachments": [{"contentType": "application/vnd.microsoft.card.adaptive",
                 "contentUrl": null, "content": {"type": "AdaptiveCard", "version": "1.2",
                  "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
                  "body": [{"type": "TextBlock", "text": "Port A was stopped.", "wrap": true}],
                  "actions": [{"type": "Action.OpenUrl", "title": "Open the console",
                               "url": "https://console.example/port?name=A"}]}}]}"""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/hook", "/api/v1/spaces/1", "/hook?next=/triggers/manual/paths/invoke"})
    void anyOtherAddressGetsTheUsualBody(String path) {
        assertThat(receivedAt(path)).isEqualTo(json(BODY));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1", "120, 120", "'Thu, 01 Jan 2026 00:01:00 GMT', 60", "86400, 900", "soon, 15", "-1, 15",
        "'', 15"})
    void retryAfterSetsTheWait(String header, int seconds) {
        chat.status = 429;
        chat.retryAfter = header;
        Outbox outbox = outbox();
        outbox.addUnrecorded(BODY);
        outbox.send(NOW);
        assertThat(chat.requests.getAndSet(0)).isEqualTo(seconds < 60 ? 2 : 1);
        chat.status = 200;

        outbox.send(NOW.plusSeconds(seconds).minusMillis(1));
        assertThat(chat.requests).hasValue(0);
        outbox.send(NOW.plusSeconds(seconds));
        assertThat(chat.accepted).containsExactly(json(BODY));
    }

    @Test
    void aNotificationThatAnEarlierReleaseLeftUnsentLosesTheExceptionsText() {
        Outbox outbox = outbox();
        add(outbox, BODY.replace("no stock", "stopped; cause: shop.NoStock: card 4111 at a.B.c(B.java:1)"));

        outbox.send(NOW);

        assertThat(chat.accepted).containsExactly(
                json(BODY.replace("no stock", "stopped; cause: shop.NoStock: (text hidden) at a.B.c(B.java:1)")));
    }

    @ParameterizedTest
    @CsvSource({"2, 3, 2", "600, 300, 1", "600, 601, 2"})
    void anotherServerObeysItToo(String header, int secondsLater, int requests) {
        chat.status = 429;
        chat.retryAfter = header;
        recordAndSend();

        update("update backstop_notification set tried_at = tried_at - interval '" + secondsLater + "' second");
        outbox().send(NOW);

        assertThat(chat.requests).hasValue(requests);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1"})
    void thirtyAlertsPassALimitOfOneASecondInOrderWithinAMinute(String retryAfter) {
        List<Duration> waits = new ArrayList<>();
        Outbox outbox = new Outbox(journal.database(), new Webhook(chat.settings(0).webhook().orElseThrow(), wait -> {
            waits.add(wait);
            chat.quota.set(wait.toSeconds() < 1 ? 0 : 1);
        }));
        chat.quota.set(1);
        chat.retryAfter = retryAfter;
        List<String> bodies = IntStream.range(0, 30).mapToObj(n -> BODY.replace("Port A", "Port " + n)).toList();
        bodies.subList(0, 10).forEach(outbox::addUnrecorded);
        bodies.subList(10, 30).forEach(body -> add(outbox, body));

        outbox.send(NOW);

        assertThat(chat.accepted).isEqualTo(bodies.stream().map(WebhookTest::json).toList());
        assertThat(waits.stream().reduce(Duration.ZERO, Duration::plus)).isLessThan(Duration.ofSeconds(40));
    }

    @Test
    void aTestNotificationHasTheFieldsOfAnAlert() {
        assertThat(new WebhookProbe(chat.settings(0), "one").send(NOW).accepted()).isTrue();

        assertThat(chat.events()).containsExactly("test firing one");
        assertThat(chat.accepted.get(0).keySet()).isEqualTo(json(BODY).keySet());
    }

    @Test
    void aTestFailsWithTheReasonIfNothingIsSetOrTheReceiverHangsUp() {
        chat.beforeAnswer = () -> {
            throw new IllegalStateException("ends the connection");
        };

        assertThat(new WebhookProbe(chat.settings(0), "one").send(NOW).text()).contains("did not accept", "Exception");
        assertThat(new WebhookProbe(WatchSettings.DEFAULTS, "one").send(NOW))
                .matches(result -> !result.accepted() && result.text().contains("backstop.webhook.url"));
    }
}
