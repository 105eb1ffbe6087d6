// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.api.model.SearchAnswer;
import io.github.backstop.console.failures.SearchHit.Whereabouts;
import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.testing.Waits;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One search over the input, backout, dead-letter and trash queues. */
class AllQueuesSearchTest extends Incident {
    private static final String TRASH_QUEUE = "backstop.messages.trashQueue";

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    private TestServer console;

    @BeforeEach
    void openConsole() throws Exception {
        console = new TestServer(MBEANS, journal, Files.createDirectory(directory.resolve("second")));
    }

    @AfterEach
    void closeConsole() {
        System.clearProperty(TRASH_QUEUE);
        console.close();
    }

    private SearchResult search(String port, String text, Requester requester) {
        return ScatteredOrder.search(console, port, text, requester);
    }

    private SearchResult search(String text) {
        return search("", text, OPERATOR);
    }

    @Test
    void anOrderIsFoundInEachPlaceAndEachHitLeadsToItsActions() throws Exception {
        ScatteredOrder order = new ScatteredOrder(this);

        Map<Whereabouts, SearchHit> hits = order.assertFoundBy(console);

        for (SearchHit hit : hits.values()) {
            String id = IdSearch.whole(hit.id());
            for (String spelling : List.of(hit.id(), id, id.substring(3), Format.shortId(id))) {
                assertThat(ScatteredOrder.hits(search(spelling))).as(spelling).contains(hit);
            }
        }
        assertThat(ScatteredOrder.hits(search("", ScatteredOrder.NUMBER, VIEWER))).isEmpty();
        assertThat(ScatteredOrder.hits(search("", "IllegalState", VIEWER))).hasSize(5);
        assertThat(ScatteredOrder.hits(search("", "sold out", VIEWER))).isEmpty();
        assertThat(ScatteredOrder.hits(search("sold out"))).hasSize(5);
        assertThat(search("LP.STOPS", ScatteredOrder.NUMBER, OPERATOR).others()).extracting(SearchHit::state)
                .containsExactly(Whereabouts.STOPPING_PORT, Whereabouts.WAITING);

        String retrying = hits.get(Whereabouts.RETRYING).id();
        assertThat(console.send("POST /move-waiting?port=LP.RETRIES&id=" + retrying)).startsWith("400")
                .contains("give the id " + IdSearch.whole(retrying));
        assertThat(List.of("/retry-waiting?port=LP.RETRIES&id=" + retrying,
                "/ports/LP.STOPS/messages/" + hits.get(Whereabouts.WAITING).id() + "/move",
                "/jobs/" + hits.get(Whereabouts.IN_TRASH).job() + "/undo"))
                .allSatisfy(action -> assertThat(console.send("POST " + action)).startsWith("200"));
        awaitDepth("BOQ", 3);
        // No browse shows the retried message during its delivery.
        await().untilAsserted(() -> assertThat(ScatteredOrder.hits(search(ScatteredOrder.NUMBER)))
                .extracting(SearchHit::state).doesNotContain(Whereabouts.WAITING, Whereabouts.IN_TRASH).hasSize(6));
    }

    @Test
    void failedMessagesAndJobsGetNoHealthyMessageAndPointToTheSearch() throws Exception {
        stoppedPort("ORDERS");
        sender.put("ORDERS", Sender.text("ORD-1"));
        assertThat(search("ORD-1").others()).singleElement().extracting(SearchHit::next)
                .isEqualTo("It waits, because its port is stopped.");

        await().untilAsserted(() -> assertThat(console.notice("GET /failed-messages?text=ORD-1&scope=fleet"))
                .contains("backstop search"));
        assertThat(console.text("/failed-messages?text=ORD-1&scope=fleet")).isEqualTo("none\n");
        assertThat(console.send("POST /jobs/resend?text=ORD-1&scope=fleet")).contains("\"total\":0");
        await().untilAsserted(() -> assertThat(MessagePages.of(console, Http.get("/messages", null)
                .parameter("body", "ORD-1").as(Http.OPERATOR))).contains("href=\"messages?text=ORD-1\""));
        assertThat(List.of(console.send("GET /search"), console.send("GET /search?text=%20")))
                .allMatch(answer -> answer.startsWith("400"));
        assertThat(console.send("GET /search?text=x&port=LP.NONE")).startsWith("404");
    }

    @Test
    void blanksAroundAPastedTextAreIgnored() throws Exception {
        stoppedPort("ORDERS");
        sender.put("ORDERS", Sender.text("ORD-1"));

        assertThat(search(" ORD-1 ").others()).hasSize(1);
        await().untilAsserted(() -> assertThat(console.text("/search?text=ORD-1%20")).contains("WAITING"));
    }

    @Test
    void aBlankFieldOfTheFormIsNoCondition() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", Sender.text("ORD-1"), Sender.text("ORD-2"));

        for (String blank : List.of("", " ")) {
            await().untilAsserted(() -> {
                Http form = Http.get("/messages", null).parameter("body", "ORD-1").as(Http.OPERATOR);
                List.of("port", "queue", "place", "group", "messageId", "correlationId", "from", "to", "property",
                        "text").forEach(field -> form.parameter(field, blank));

                assertThat(MessagePages.of(console, form)).containsOnlyOnce("href=\"message?id=")
                        .contains("href=\"confirm?body=ORD-1");
            });
        }
    }

    @Test
    void itSaysNoneOnlyIfItHasReadEverything() throws Exception {
        stoppedPort("ORDERS");
        stoppedPort("OTHER"); // has no trash queue
        await().until(() -> console.text("/search?text=ORD-1"), "none\n"::equals);

        queueManager.faults().fail(Verb.MQOPEN, "ORDERS.TRASH", 2035);

        assertThat(search("ORD-1").unread()).singleElement().asString().startsWith("Cannot search ORDERS.TRASH");
        Http answer = await().until(() -> console.send(Http.get("/api", "/search?text=ORD-1")
                .header("Accept", "text/plain")), http -> !http.answered.get("X-Backstop-Outcome").equals("running"));
        assertThat(answer.answered).containsEntry("X-Backstop-Outcome", "incomplete");
        assertThat(answer.body.toString()).startsWith("No match in what was read")
                .contains("Cannot search ORDERS.TRASH");
        await().untilAsserted(() -> assertThat(MessagePages.search(console, "ORD-1", Http.OPERATOR))
                .contains("No matches in what could be read", "Cannot search ORDERS.TRASH"));
    }

    @Test
    void aViewerIsToldThatNoBodyWasRead() throws Exception {
        stoppedPort("ORDERS");
        sender.put("ORDERS", Sender.text("ORD-1"));

        assertThat(SearchAnswer.of(search("", "ORD-1", VIEWER)).unread()).singleElement().asString()
                .contains("No body", "operator", "exceptions");
        assertThat(search("ORD-1").unread()).isEmpty();
    }

    @Test
    void aTextAnswerWithHitsNamesWhatWasNotRead() throws Exception {
        stoppedPort("ORDERS");
        sender.put("ORDERS", Sender.text("ORD-1"));
        queueManager.faults().fail(Verb.MQOPEN, "ORDERS.TRASH", 2035);

        await().untilAsserted(() -> assertThat(console.text("/search?text=ORD-1"))
                .containsSubsequence("WAITING", "Cannot search ORDERS.TRASH"));
    }

    @Test
    @Tag("slow")
    void aDeadLetterIsFoundInTheTrashAndOnItsInputQueueByEachEarlierId() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0) BOQNAME(' ')");
        sender.put("ORDERS", Sender.jms("ORDERS", "", "order"));
        String first = "ID:" + HexFormat.of().formatHex(queueManager.queue("ORDERS").browse().get(0).descriptor()
                .messageId());
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(1)");
        startedPort("ORDERS", -1);
        awaitDepth("DLQ", 1);
        run(request(Action.RESEND, ids(list(MessageQuery.ALL)), ""));
        awaitDepth("DLQ", 1);
        Ports.port("LP.ORDERS").stop();
        Ports.awaitState("LP.ORDERS", "STOPPED");
        FailedMessage letter = list(MessageQuery.ALL).get(0);
        List<String> earlier = List.of(first, Format.shortId(first), letter.id());

        String job = jobs.deleteOfPort("LP.ORDERS", "DEAD_LETTER", letter.id(), false, OPERATOR).id();
        assertEachFinds(earlier, Whereabouts.IN_TRASH);
        await().untilAsserted(() -> assertThat(console.notice("GET /search?text=" + first))
                .contains("job-undo JOB after a delete"));

        assertThat(console.send("POST /jobs/" + job + "/undo")).startsWith("200");
        awaitDepth("DLQ", 1);
        run(request(Action.RESEND, ids(list(MessageQuery.ALL)), ""));
        assertEachFinds(earlier, Whereabouts.WAITING);
    }

    private void assertEachFinds(List<String> ids, Whereabouts state) {
        assertThat(ids).allSatisfy(id -> assertThat(ScatteredOrder.hits(search(id))).as(id)
                .extracting(SearchHit::state).containsExactly(state));
    }

    @Test
    @Tag("slow")
    void aHealthyMessageWithTheIdOfARetryingOneOnlyWaitsAndTheAdvisedMoveTakesTheHitsId() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        sender.put("ORDERS", Sender.withSharedId(Sender.text("ORD-1 bad")));
        activate("ORDERS", spec -> {
            spec.setRetryFor("86400");
            spec.setRedeliveryDelay("3600000");
            spec.setKeepOrder("true");
        });
        await().until(() -> Ports.port("LP.ORDERS").getWaitingCount() == 1);
        sender.put("ORDERS", Sender.withSharedId(Sender.text("ORD-1 good")));

        SearchHit bad = await().until(() -> search("ORD-1 bad").others(),
                hits -> hits.size() == 1 && hits.get(0).state() == Whereabouts.RETRYING).get(0);
        assertThat(search("ORD-1 good").others()).extracting(SearchHit::state, SearchHit::cause)
                .containsExactly(tuple(Whereabouts.WAITING, ""));
        assertThat(search("sold out").others()).extracting(SearchHit::id).containsExactly(bad.id());

        fixed = true;
        assertThat(console.send("POST /ports/LP.ORDERS/messages/" + bad.id() + "/move")).startsWith("200");
        assertThat(ScatteredOrder.hits(search("ORD-1 bad"))).extracting(SearchHit::state)
                .containsExactly(Whereabouts.BACKED_OUT);
    }

    @Test
    void theFilterOfRetryingMessagesPointsToTheSearch() throws Exception {
        stoppedPort("ORDERS");

        assertThat(console.notice("GET /waiting-messages?port=LP.ORDERS&text=ORD-1")).contains("backstop search");
    }

    /** The page would go on asking, and each request after the result starts another search of all queues. */
    @Test
    @Tag("console")
    void aFinishedSearchStandsStillWhileTheIndexIsBusy() throws Exception {
        stoppedPort("ORDERS");
        Thread test = Thread.currentThread();
        AtomicBoolean slow = new AtomicBoolean();
        CompletableFuture<Void> released = new CompletableFuture<>();
        MBeanServer ports = (MBeanServer) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    if (slow.get() && !Thread.currentThread().equals(test)) {
                        Waits.join(released);
                    }
                    try {
                        return method.invoke(MBEANS, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        try (TestServer busy = new TestServer(ports, journal, Files.createDirectory(directory.resolve("busy")))) {
            FailedMessages failed = busy.failures.messages();
            MessageQuery query = MessageQuery.ALL.withContent("", "ORD-1", "");
            await().until(() -> failed.page(query, "", 50, OPERATOR).search().orElseThrow().state() == JobState.DONE);
            try {
                slow.set(true);
                await().pollInSameThread().until(() -> failed.overview().freshness().indexing());

                assertThat(failed.page(query, "", 50, OPERATOR).freshness().indexing()).isFalse();
            } finally {
                released.complete(null);
            }
        }
    }

    @Test
    void itNamesAMessageThatABeanHolds() throws Exception {
        CountDownLatch held = new CountDownLatch(1);
        CompletableFuture<Void> released = new CompletableFuture<>();
        activate("ORDERS", "ORDERS", spec -> { }, (message, transaction) -> {
            held.countDown();
            Waits.join(released);
        });
        sender.put("ORDERS", Sender.text("ORD-1"));
        try {
            await().until(() -> held.getCount() == 0);
            assertThat(search("ORD-1").unread()).singleElement().asString().contains("was delivering 1 message");
        } finally {
            released.complete(null);
        }
    }

    @Test
    @Tag("slow")
    void itReadsADeepQueueToItsEndUnlessTooManyMatch() throws Exception {
        stoppedPort("ORDERS");
        sender.put("ORDERS", 1200, i -> Sender.text("ORD-" + i + ";"));

        SearchResult last = search("ORD-1199;");
        assertThat(last.others()).hasSize(1);
        assertThat(last.unread()).isEmpty();
        assertThat(last.failed().search().orElseThrow().scanned()).isEqualTo(1200);
        SearchResult all = search("ORD-");
        assertThat(all.others()).hasSize(100);
        assertThat(all.unread()).singleElement().asString().contains("on ORDERS, so the rest of it was not searched");
    }

    @Test
    @Tag("slow")
    void searchesBesideAPortLeaveEveryMessageToBeDeliveredOnce() throws Exception {
        fixed = true;
        activate("ORDERS", spec -> spec.setMaximumSessions("5"));
        List<String> bodies = IntStream.range(0, 600).mapToObj(i -> "ORD-" + i + ";").toList();

        for (int round = 0; round < 3; round++) {
            int first = round * 200;
            sender.put("ORDERS", 200, i -> Sender.text(bodies.get(first + i)));
            search("ORD-599;");
        }

        awaitDepth("ORDERS", 0);
        await().untilAsserted(() -> assertThat(processed).containsExactlyInAnyOrderElementsOf(bodies));
        assertThat(Ports.port("LP.ORDERS").getRolledBack()).isZero();
    }

    @Test
    @Tag("slow")
    void aSharedTrashShowsAPortOnlyItsOwnAndKeepsAHiddenPortsBodies() throws Exception {
        System.setProperty(TRASH_QUEUE, "OTHER");
        for (String queue : List.of("ORDERS", "REFUNDS")) {
            startedPort(queue, 5);
            sender.put(queue, Sender.text("ORD-1 card 4111111111111111"));
        }
        awaitDepth("BOQ", 1);
        awaitDepth("SHARED", 1);
        jobs.deleteOfPort("LP.ORDERS", "BACKOUT", list(MessageQuery.of("LP.ORDERS", "")).get(0).id(), false, OPERATOR);
        String released = deleteAsReleased(ids(list(MessageQuery.ALL)), "OTHER", 72).id();
        System.clearProperty(TRASH_QUEUE); // the jobs still name their queue

        assertThat(search("ORD-1").others()).extracting(SearchHit::port).containsExactly("LP.ORDERS", "LP.REFUNDS");
        assertThat(search("LP.REFUNDS", "ORD-1", OPERATOR).others()).extracting(SearchHit::job)
                .containsExactly(released);
        rules.set("mask card-numbers\nhide port LP.REFUNDS");
        assertThat(search("4111111111111111").others()).isEmpty();
        assertThat(search("ORD-1").others()).extracting(SearchHit::port).containsExactly("LP.ORDERS");
    }

    /** As after a delete by a server with another journal. */
    @Test
    @Tag("slow")
    void aMessageThatNoJobKeepsBelongsToThePortOnlyOnItsOwnTrash() throws Exception {
        stoppedPort("ORDERS");
        sender.put("ORDERS.TRASH", Sender.text("ORD-1"));
        sender.put("OTHER", Sender.text("ORD-1"));

        assertThat(search("LP.ORDERS", "ORD-1", OPERATOR).others()).singleElement().extracting(SearchHit::next)
                .asString().startsWith("No job is known");
        System.setProperty(TRASH_QUEUE, "OTHER");
        assertThat(search("LP.ORDERS", "ORD-1", OPERATOR).others()).isEmpty();
        assertThat(search("ORD-1").others()).extracting(SearchHit::queue).containsExactly("OTHER");
    }

    @Test
    void anOperatorsSearchIsAuditedOnceWithoutItsText() throws Exception {
        stoppedPort("ORDERS");

        search("", "ORD-1", OPERATOR);
        search("", "ORD-1", VIEWER);

        journal.flush();
        assertThat(journal.history(HistoryQuery.latest(10).kinds(JournalEntry.Kind.ACTION)))
                .extracting(entry -> entry.operator() + " " + entry.text())
                .containsExactly("olga searched message bodies");
    }
}
