// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.console.testing.Pages.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.pages.HistoryServlet;
import io.github.backstop.console.pages.deadletter.DeadLettersServlet;
import io.github.backstop.console.pages.failure.FailuresServlet;
import io.github.backstop.console.pages.failure.JobsServlet;
import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.pages.failure.MessageServlet;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.Pages;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each hit, job and history entry names its message, port and queue, and leads on. */
@Tag("console")
class NextStepTest extends Incident {
    private static final String EDIT = "backstop.messages.edit";

    private TestServer console;

    @BeforeEach
    void console() {
        console = new TestServer(MBEANS, journal, directory);
    }

    @AfterEach
    void stopConsole() {
        System.clearProperty(EDIT);
        console.failures.close();
    }

    @Test
    void hitsOnInputAndTrashQueuesHaveTheirPutTimeAndCorrelationId() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", withCorrelation(1));
        run(request(Action.DELETE, ids(list(MessageQuery.ALL)), ""));
        sender.put("ORDERS", withCorrelation(2));

        String page = MessagePages.search(console, "needle", Http.OPERATOR);

        assertThat(text(page)).contains("ID:ca01", "ID:ca02", "Purge:").doesNotContain("Due:");
        assertThat(page.split("data-label=\"Put\"><time", -1)).hasSize(3);
        assertThat(page).contains("href=\"job?id=");
    }

    private static MQMessage withCorrelation(int id) {
        MQMessage message = Sender.jms("ORDERS", "", "a needle");
        message.correlationId = Arrays.copyOf(new byte[] {(byte) 0xca, (byte) id}, CMQC.MQ_CORREL_ID_LENGTH);
        return message;
    }

    @Test
    void aJobNamesItsMessagePortAndQueueAndSaysThatItWasUndone() throws Exception {
        FailedMessage message = failed(1).get(0);
        JobStatus delete = run(request(Action.DELETE, ids(List.of(message)), ""));
        assertThat(text(job(delete))).contains(Format.shortId(message.messageId()), "deleted from BOQ",
                "BackoutCount 0");
        assertThat(job(delete)).contains("href=\"messages?", "href=\"history?");
        assertThat(text(page(new JobsServlet(), "/jobs"))).doesNotContain("undone");

        end(jobs.undo(delete.id(), OPERATOR));
        journal.flush();

        assertThat(text(page(new JobsServlet(), "/jobs"))).contains(Format.shortId(message.messageId()), "LP.ORDERS",
                "deleted from BOQ", "brought back from ORDERS.TRASH to BOQ", delete.id().substring(0, 8), "undone");
    }

    @Test
    void aRefusedUndoSaysWhatStaysInTheTrashAndOffersARepeat() throws Exception {
        JobStatus delete = run(request(Action.DELETE, ids(failed(3)), ""));
        queueManager.mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(1)");
        JobStatus partly = end(jobs.undo(delete.id(), OPERATOR));

        assertThat(text(job(partly))).contains("left 2 messages in the trash", "Repeat the undo");
        assertThat(job(partly)).contains("data-action=\"undo-job\" data-key=\"" + delete.id());

        queueManager.mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(9)");
        assertThat(text(job(end(jobs.undo(delete.id(), OPERATOR))))).doesNotContain("in the trash", "Repeat the undo");
        assertThat(text(job(partly))).doesNotContain("Repeat the undo");
    }

    @Test
    void oneBugIsOneGroupAlsoIfItsBackoutQueueWasFull() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(2)");
        startedPort("ORDERS", 5);
        sender.put("ORDERS", 3, i -> Sender.jms("ORDERS", "", "order " + i));
        awaitDepth("DLQ", 1);
        sender.put("DLQ", Sender.dead(2053, "OTHER", "QM1", 1, Sender.text("never delivered")));
        list(MessageQuery.ALL);

        List<FailureGroup> groups = messages.groups("").groups();

        assertThat(groups).extracting(FailureGroup::count).containsExactly(3L, 1L);
        assertThat(groups.get(0).cause().title()).isEqualTo("java.lang.IllegalStateException");
        assertThat(text(page(new FailuresServlet(), "/failures"))).contains("ueue BOQ was full", "ueue OTHER was full");
        fixed = true;
        assertThat(run(request(Action.RESEND, new Selection.Matching(MessageQuery.of("", groups.get(0).id()),
                Optional.empty()), "")).done()).isEqualTo(3);
    }

    @Test
    void theHistoryTakesAnIdAsMqWritesItAndNamesInAnyCase() throws Exception {
        FailedMessage message = failed(1).get(0);
        JobStatus delete = run(request(Action.DELETE, ids(List.of(message)), ""));
        journal.flush();
        String digits = message.messageId().substring(3).toUpperCase(Locale.ROOT);

        for (String id : List.of("X'" + digits + "'", "0x" + digits)) {
            assertThat(page(new HistoryServlet(), "/history", "messageId", id)).contains("shop.Refused",
                    "erase-history", "href=\"job?id=" + delete.id(), "href=\"port?name=LP.ORDERS", "href=\"messages?");
            assertThat(MessagePages.search(console, id, Http.OPERATOR)).contains("ORDERS.TRASH");
        }
        assertThat(page(new HistoryServlet(), "/history", "port", "lp.orders")).contains("shop.Refused");
        assertThat(page(new HistoryServlet(), "/history", "operator", "OLGA")).contains("deleted from BOQ");
        assertThat(page(new HistoryServlet(), "/history", "messageId", "ID:" + "0".repeat(48)))
                .doesNotContain("erase-history");
    }

    @Test
    void theDeadLetterPageListsAMessageWithoutAHeaderButOffersNoRedrive() throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", Sender.text("plain"));

        String list = new Pages(List.of(new DeadLetters(MBEANS))).html(new DeadLettersServlet(),
                Http.get("/dead-letters/list", null).parameter("name", "LP.ORDERS").as(Http.OPERATOR));

        assertThat(list).contains("1 dead letter<", "no dead-letter header (MQDLH)", "href=\"message?id=")
                .doesNotContain("data-action");
    }

    @Test
    void anOperatorCanAskForTheTextThatEachHitHasMatched() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", Sender.text("deleted <b>Order 7</b>"));
        run(request(Action.DELETE, EVERYTHING, ""));
        sender.put("ORDERS", Sender.text("x".repeat(200) + " waiting order 8 " + "y".repeat(200)));
        assertThat(MessagePages.search(console, "rder ", Http.OPERATOR)).contains("matches=true")
                .doesNotContain("<mark>");

        assertThat(withMatches(Http.OPERATOR)).contains("deleted &lt;b&gt;O<mark>rder</mark> 7&lt;/b&gt;",
                "x waiting o<mark>rder</mark> 8 y").doesNotContain("x".repeat(100), "y".repeat(100));
        assertThat(withMatches(Http.VIEWER)).doesNotContain("<mark>", "matches=true");
    }

    private String withMatches(Caller caller) {
        return await().pollInSameThread().until(() -> MessagePages.of(console, Http.get("/messages", null)
                .parameter("text", "rder").parameter("matches", "true").as(caller)),
                page -> !page.contains("data-part"));
    }

    @Test
    void aMoveToATrashQueueIsRefusedAndOneToAQueueWithSuchANameIsNot() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(OWN.TRASH)");
        Selection message = ids(failed(1));

        assertThatThrownBy(() -> run(request(Action.MOVE, message, "ORDERS.TRASH")))
                .hasMessageContainingAll("ORDERS.TRASH is a trash queue", "Delete");

        assertThat(run(request(Action.MOVE, message, "OWN.TRASH")).done()).isOne();
    }

    @Test
    void aMessagesPageSaysHowToTurnEditingOn() throws Exception {
        String id = failed(1).get(0).id();

        assertThat(page(new MessageServlet(), "/message", "id", id)).contains(EDIT);
        System.setProperty(EDIT, "true");
        assertThat(page(new MessageServlet(), "/message", "id", id)).contains("edit?id=").doesNotContain(EDIT);
    }

    @Test
    void aRepeatedEditSaysThatTheFirstWasDone() throws Exception {
        System.setProperty(EDIT, "true");
        String id = failed(1).get(0).id();
        Http first = edit(id);
        assertThat(first.status).isEqualTo(200);

        Http second = edit(id);

        assertThat(second.status).isEqualTo(404);
        assertThat(second.body.toString()).contains("alice", "edited and resent from BOQ to ORDERS");
        assertThat(depth("ORDERS")).isOne();
    }

    private Http edit(String id) {
        return console.send(Http.post("/api", "/failed-message/edit-and-resend").parameter("id", id)
                .header("Content-Type", "text/plain").content("mended").as(Http.OPERATOR));
    }

    @Test
    void aPortsPageExplainsItsConditionAndHasMqsNames() throws Exception {
        stoppedPort("ORDERS");

        String page = console.page("LP.ORDERS");

        assertThat(text(page)).contains("It takes no messages until it is started", "CURDEPTH", "MAXDEPTH", "BOQNAME",
                "DEADQ", "Oldest queued or failed");
        assertThat(text(console.overview())).contains("It takes no messages until it is started");
    }

    private List<FailedMessage> failed(int count) throws Exception {
        stoppedPort("ORDERS");
        putFailed("ORDERS", "BOQ", count, i -> "order " + i);
        return list(MessageQuery.ALL);
    }

    private String job(JobStatus job) throws Exception {
        journal.flush();
        return page(new JobsServlet(), "/job", "id", job.id());
    }

    private String page(ViewServlet servlet, String path, String... parameter) throws Exception {
        Http http = Http.get(path, null).as(Http.OPERATOR);
        return new Pages(List.of(messages, contents, jobs, journal, console.fleet)).html(servlet,
                parameter.length == 0 ? http : http.parameter(parameter[0], parameter[1]));
    }
}
