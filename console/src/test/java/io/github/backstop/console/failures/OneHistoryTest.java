// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.ra.server.Ports;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message and its history are found by each id that Backstop has printed for it, and only a whole one acts. */
@Tag("slow")
class OneHistoryTest extends Incident {

    private TestServer console;

    @BeforeEach
    void openConsole() {
        console = new TestServer(MBEANS, journal, directory);
    }

    @AfterEach
    void closeConsole() {
        console.failures.close();
    }

    @Test
    void eachSpellingFindsTheMessageAndItsHistory() throws Exception {
        FailedMessage order = backedOut();

        assertThat(spellings(order.id())).allSatisfy(id -> assertIsFound(id, order));
        run(request(Action.DELETE, ids(List.of(order)), ""));

        assertThat(spellings(order.id())).allSatisfy(id ->
                assertThat(history(id)).containsSubsequence("deleted from BOQ", "sold out"));
    }

    @Test
    void theEndOfAnIdNeverActs() throws Exception {
        FailedMessage order = backedOut();
        String shown = Format.shortId(order.messageId());

        for (String id : List.of(shown, shown.substring(1))) {
            assertNeverActs(id);
            assertThat(console.send(post("/erase-history?id=" + id.replace("…", "..."))).status).isEqualTo(400);
        }
        assertThat(depth("BOQ")).isEqualTo(2);
        assertThat(history(shown)).contains("sold out");
        assertThat(list(byId(" "))).isEmpty();
    }

    @Test
    void aTextThatIsOnlyAsLongAsTheEndOfAnIdActs() throws Exception {
        String number = "ORD-2027-0004711";
        backedOut();
        sender.put("BOQ", Sender.jms("ORDERS", "", "order " + number));

        run(request(Action.DELETE, new Selection.Matching(MessageQuery.ALL.withContent("", "", number),
                Optional.empty()), ""));

        assertThat(depth("BOQ")).isEqualTo(2);
    }

    @Test
    void aLongerIdStillFindsItsMessageAfterAMoveButNoLongerActs() throws Exception {
        FailedMessage before = backedOut();
        run(request(Action.RESEND, ids(List.of(before)), ""));
        awaitDepth("BOQ", 2);
        FailedMessage after = list(byId(before.messageId())).get(0);

        assertThat(after.id()).isNotEqualTo(before.id());
        assertIsFound(before.id(), after);
        assertNeverActs(before.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/messages/%s/delete?place=DEAD_LETTER", "/dead-letters/%s/redrive",
        "/messages/%s/resend?place=DEAD_LETTER", "/queue-work?verb=move&queue=DLQ&target=OTHER&messageId=%s",
        "/queue-work?verb=delete&queue=DLQ&messageId=%s"})
    void aDeadLetterThatNoListHasShownKeepsItsHistory(String action) throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0) BOQNAME(' ')");
        startedPort("ORDERS", 1);
        sender.put("ORDERS", Sender.jms("ORDERS", "", "order"));
        Ports.awaitState("LP.ORDERS", "STOPPED");
        String first = idOn("ORDERS");
        assertThat(console.send(post("/ports/LP.ORDERS/messages/" + first + "/move")).status).isEqualTo(200);
        awaitDepth("DLQ", 1);
        String letter = idOn("DLQ");

        Http answer = console.send(post("/ports/LP.ORDERS" + action.formatted(letter)));

        assertThat(answer.status).as(answer.body.toString()).isEqualTo(200);
        assertThat(letter).isNotEqualTo(first);
        List<JournalEntry> entries = journal.history(HistoryQuery.latest(50).messageId(first));
        assertThat(entries).extracting(JournalEntry::messageId).contains(first, letter);
        assertThat(journal.history(HistoryQuery.latest(50).messageId(letter))).isEqualTo(entries);
    }

    @Test
    void aLetterOfIbmsClientIsFoundByEachIdThatItHasHad() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0) BOQNAME(' ')");
        sender.put("ORDERS", Sender.jms("ORDERS", "", "order"));
        String first = idOn("ORDERS");
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(1)");
        startedPort("ORDERS", -1);
        awaitDepth("DLQ", 1);
        FailedMessage second = list(MessageQuery.ALL).get(0);
        run(request(Action.RESEND, ids(List.of(second)), ""));
        awaitDepth("DLQ", 1);
        FailedMessage third = list(MessageQuery.ALL).get(0);

        List<String> ids = List.of(first, second.messageId(), third.messageId());
        assertThat(ids).doesNotHaveDuplicates();
        assertThat(third.detail()).contains("sold out");
        assertThat(ids.stream().flatMap(id -> spellings(id).stream())).allSatisfy(id -> {
            assertIsFound(id, third);
            assertThat(history(id)).containsSubsequence("sold out", "resent from DLQ", "sold out");
        });

        assertThat(console.send(post("/erase-history?id=" + third.messageId())).status).isEqualTo(200);
        assertThat(history(first)).contains("resent from DLQ", "erased the history").doesNotContain("sold out");
    }

    private FailedMessage backedOut() throws Exception {
        startedPort("ORDERS", -1);
        sender.put("ORDERS", Sender.text("order"), Sender.text("price"));
        awaitDepth("BOQ", 2);
        return list(MessageQuery.ALL.withContent("", "order", "")).get(0);
    }

    private String idOn(String queue) {
        return "ID:" + HexFormat.of().formatHex(queueManager.queue(queue).browse().get(0).descriptor().messageId());
    }

    private static List<String> spellings(String name) {
        String id = name.split("-", 2)[0];
        String shown = Format.shortId(id);
        return Stream.of(name, id, id.substring("ID:".length()), id.toUpperCase(Locale.ROOT), id + " ", shown,
                shown.substring(1)).distinct().toList();
    }

    private void assertIsFound(String id, FailedMessage message) {
        assertThat(List.of(byId(id), MessageQuery.ALL.withContent("", "", id))).allSatisfy(query ->
                assertThat(list(query, VIEWER)).extracting(FailedMessage::id).containsExactly(message.id()));
    }

    private void assertNeverActs(String id) {
        assertThat(List.of(new Selection.Ids(List.of(id)), new Selection.Matching(byId(id), Optional.empty()),
                new Selection.Matching(MessageQuery.ALL.withContent("", "", id), Optional.empty())))
                .allSatisfy(selection -> assertThatThrownBy(() -> run(request(Action.DELETE, selection, "")))
                        .hasMessageContaining("shortened or outdated id"));
    }

    private String history(String id) {
        return console.send(Http.get("/api", "/history?messageId=" + URLEncoder.encode(id, StandardCharsets.UTF_8))
                .as(Http.OPERATOR)).body.toString();
    }

    private static Http post(String target) {
        return new Http("POST", "/api", target).as(Http.OPERATOR);
    }

    private static MessageQuery byId(String id) {
        return new MessageQuery("", "", "", "", id, "", Optional.empty(), Optional.empty(), "", "", "");
    }
}
