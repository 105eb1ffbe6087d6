// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletes with default settings, through each route that has one. */
class TrashTest extends Incident {
    private static final String TRASH = "ORDERS.TRASH";
    private static final String PORT = "POST /ports/LP.ORDERS/";
    private static final String EDIT = "backstop.messages.edit";
    private static final int REPORTS = CMQC.MQRO_COA | CMQC.MQRO_COD | CMQC.MQRO_EXPIRATION | CMQC.MQRO_PASS_CORREL_ID;
    private static final int TENTHS = 6000;

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();
    private TestServer console;

    private enum Route {
        SELECTION("BOQ"), INPUT("ORDERS"), BACKOUT("BOQ"), DEAD_LETTER("DLQ"), QUEUE_BY_ID("OTHER"),
        QUEUE_BY_LIMIT("OTHER");

        private final String queue;

        Route(String queue) {
            this.queue = queue;
        }
    }

    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
        console = new TestServer(MBEANS, journal, directory);
    }

    @AfterEach
    void stopConsole() {
        System.clearProperty(EDIT);
        console.failures.close();
    }

    @ParameterizedTest
    @EnumSource
    void eachDeleteIsAJobWhoseUndoRestoresTheDataTheReportsAndTheLifetime(Route route) throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(REPORTS)");
        MQMessage order = order(route);
        order.report = REPORTS;
        order.replyToQueueName = "REPORTS";
        order.expiry = TENTHS;
        order.feedback = CMQC.MQFB_APPL_FIRST;
        sender.put(route.queue, order);
        byte[] data = queueManager.queue(route.queue).browse().get(0).data();

        assertThat(delete(route, order, "")).startsWith("200");

        JobStatus job = end(jobs.recent().jobs().get(0));
        assertThat(List.of(depth(route.queue), depth(TRASH))).containsExactly(0, 1);
        assertThat(first(TRASH)).extracting(kept -> kept.report, kept -> kept.expiry)
                .containsExactly(CMQC.MQRO_NONE, CMQC.MQEI_UNLIMITED);
        assertThat(depth("REPORTS")).as("its own queue's arrival and get, which MQ reports of no dead letter")
                .isEqualTo(route == Route.DEAD_LETTER ? 0 : 2);

        assertThat(end(jobs.undo(job.id(), OPERATOR)).action()).isEqualTo(Action.UNDO);

        MQMessage back = first(route.queue);
        assertThat(depth(TRASH)).isZero();
        assertThat(queueManager.queue(route.queue).browse().get(0).data()).isEqualTo(data);
        assertThat(back.messageId).isEqualTo(order.messageId);
        assertThat(List.of(back.report, back.feedback)).containsExactly(REPORTS, CMQC.MQFB_APPL_FIRST);
        assertThat(back.expiry).isBetween(1, TENTHS);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void withoutATrashQueueOnlyAPermanentDeletePasses(Route route) throws Exception {
        queueManager.mqsc("DELETE QLOCAL(" + TRASH + ")");
        MQMessage order = order(route);
        sender.put(route.queue, order);

        assertThat(delete(route, order, "")).startsWith("409")
                .contains("2085", "DEFINE QLOCAL('" + TRASH + "')", "PASSALL", "backstop doctor",
                        "permanently=true");
        assertThat(depth(route.queue)).isOne();

        assertThat(delete(route, order, "&permanently=true")).startsWith("200");
        assertThat(end(jobs.recent().jobs().get(0)).undoUntil()).isEmpty();
        assertThat(depth(route.queue)).isZero();
    }

    @Test
    void withoutAJournalOnlyAPermanentDeletePasses() throws Exception {
        MQMessage order = order(Route.INPUT);
        sender.put("ORDERS", order);
        journal.database().transaction(connection ->
                Sql.update(connection, "alter table backstop_job add constraint no_room check (total < 0)"));

        assertThat(delete(Route.INPUT, order, "")).startsWith("409").contains("journal", "permanently=true");
        assertThat(delete(Route.INPUT, order, "&permanently=true")).startsWith("200");
        assertThat(List.of(depth("ORDERS"), depth(TRASH))).containsExactly(0, 0);
    }

    @ParameterizedTest
    @CsvSource({"MAXDEPTH(0), SELECTION, MQRC_Q_FULL, MAXDEPTH(n)",
        "PUT(DISABLED), SELECTION, MQRC_PUT_INHIBITED, PUT(ENABLED)",
        "MAXMSGL(1), INPUT, MQRC_MSG_TOO_BIG_FOR_Q, MAXMSGL(n)"})
    @Tag("slow")
    void aTrashQueueThatRefusesPutsLeavesTheMessageWhereItIs(String limit, Route route, String why, String cure)
            throws Exception {
        queueManager.mqsc("ALTER QLOCAL(" + TRASH + ") " + limit);
        MQMessage order = order(route);
        sender.put(route.queue, order);

        assertThat(delete(route, order, "")).startsWith("409")
                .contains(why, "ALTER QLOCAL('" + TRASH + "') " + cure, "permanently=true");
        assertThat(depth(route.queue)).isOne();
    }

    @Test
    @Tag("slow")
    void aTrashQueueThatFillsDuringAJobIsNamedWithItsCure() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(" + TRASH + ") MAXDEPTH(1)");
        sender.put("BOQ", Sender.text("first"), Sender.text("second"));

        assertThat(run(request(DELETE, EVERYTHING, "")).note())
                .contains("MQRC_Q_FULL", "ALTER QLOCAL('" + TRASH + "') MAXDEPTH(n)");
        assertThat(List.of(depth("BOQ"), depth(TRASH))).containsExactly(1, 1);

        queueManager.mqsc("ALTER QLOCAL(" + TRASH + ") MAXDEPTH(2)");
        assertThat(run(request(DELETE, EVERYTHING, "")).complete()).isTrue();
    }

    @Test
    @Tag("slow")
    void anUndoAndADownloadNameTheTrashQueueThatHasGone() throws Exception {
        System.setProperty(EDIT, "true");
        sender.put("BOQ", Sender.jms("ORDERS", "", "wrong"), Sender.jms("ORDERS", "", "old"));
        String edit = jobs.editAndResend(list(MessageQuery.ALL).get(0).id(), new byte[] {'x'}, "ORDERS", false,
                OPERATOR).job();
        String delete = run(request(DELETE, EVERYTHING, "")).id();
        await().ignoreExceptions().untilAsserted(() -> queueManager.mqsc("DELETE QLOCAL(" + TRASH + ") PURGE"));

        for (String request : List.of("POST /jobs/" + delete + "/undo", "GET /jobs/" + edit + "/original")) {
            assertThat(console.send(request)).startsWith("409").contains("trash queue " + TRASH, "2085");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete?", "resend?origin=LP.ORDERS&", "move?target=OTHER&"})
    @Tag("slow")
    void aDryRunShowsWhatItsCodeConfirms(String job) throws Exception {
        MQMessage chosen = Sender.jms("ORDERS", "", "chosen");
        MQMessage other = Sender.jms("ORDERS", "", "other");
        sender.put("BOQ", chosen, other);
        String id = "ID:" + HexFormat.of().formatHex(chosen.messageId);
        assertThat(list(MessageQuery.ALL)).hasSize(2);

        assertThat(console.notice("POST /jobs/" + job + "dryRun=true&messageId=" + id))
                .contains("Selected: 1 message of LP.ORDERS on BOQ.", "The first: " + id)
                .doesNotContain(HexFormat.of().formatHex(other.messageId));
    }

    @Test
    void eachPortHasItsOwnTrashFromWhichOnlyAPermanentDeleteTakes() throws Exception {
        stoppedPort("REFUNDS");
        sender.put("BOQ", Sender.text("order"));
        sender.put("SHARED", Sender.text("refund"));
        run(request(DELETE, EVERYTHING, ""));
        assertThat(List.of(bodies(TRASH), bodies("REFUNDS.TRASH")))
                .containsExactly(List.of("order"), List.of("refund"));

        for (String trash : List.of(TRASH, "REFUNDS.TRASH")) {
            String delete = PORT + "queue-work?verb=delete&most=1&queue=" + trash;
            assertThat(console.send(delete)).startsWith("409").contains(trash + " is a trash queue");
            assertThat(console.send(delete + "&permanently=true")).startsWith("200");
            assertThat(depth(trash)).isZero();
        }
    }

    @Test
    @Tag("slow")
    void aManagedSubscriptionsTrashIsNamedAfterItsBackoutQueue() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(NEWS.BOQ)\nDEFINE QLOCAL(NEWS.BOQ.TRASH)\n"
                + "ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(1) BOQNAME(NEWS.BOQ)");
        activate("NEWS", spec -> {
            subscribe(spec, "news", "shop");
            spec.setMaximumRetries("5");
        });
        Ports.awaitState("LP.NEWS", "STARTED");
        sender.publish("news", Sender.text("headline"));
        awaitDepth("NEWS.BOQ", 1);

        JobStatus delete = run(request(DELETE, EVERYTHING, ""));

        assertThat(bodies("NEWS.BOQ.TRASH")).containsExactly("headline");
        assertThat(end(jobs.undo(delete.id(), OPERATOR)).done()).isOne();
    }

    @Test
    void aPortDeletesNeitherAnotherApplicationsDeadLetterNorOneOfTwoWithAnId() throws Exception {
        MQMessage foreign = Sender.dead(2053, "OTHER", "", 0, Sender.text("not ours"));
        MQMessage twin = Sender.withSharedId(Sender.text("second"));
        sender.put("DLQ", foreign);
        sender.put("ORDERS", Sender.withSharedId(Sender.text("first")), twin);

        assertThat(delete(Route.DEAD_LETTER, foreign, "")).startsWith("409").contains("it is not on queue DLQ");
        String choices = delete(Route.INPUT, twin, "");
        assertThat(choices).startsWith("409");
        String second = Pattern.compile("ID:\\w{48}-\\w{12}").matcher(choices).results().toList().get(1).group();

        assertThat(console.send(PORT + "messages/" + second + "/delete")).startsWith("200");
        assertThat(bodies(TRASH)).containsExactly("second");
    }

    @Test
    void aPortThatAMessageStoppedSaysWhatBecameOfIt() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(REFUNDS) BOTHRESH(0)");
        ListenerPortMXBean port = startedPort("REFUNDS", 1);
        sender.put("REFUNDS", Sender.text("poison"));
        await().until(port::getState, "STOPPED"::equals);

        JobStatus delete = jobs.deleteOfPort("LP.REFUNDS", "", port.getLastFailedMessageId(), false, OPERATOR);
        assertThat(port.getHistory().get(0).getText()).contains("was deleted from queue REFUNDS");

        end(jobs.undo(delete.id(), OPERATOR));
        assertThat(port.getHistory().get(0).getText()).contains("was brought back");
    }

    @Test
    void anUndoReversesOnlyItsOwnJobAndOnlyOnce() throws Exception {
        sender.put("BOQ", Sender.text("order"));
        JobStatus first = run(request(DELETE, EVERYTHING, ""));
        JobStatus undo = end(jobs.undo(first.id(), OPERATOR));
        JobStatus second = run(request(DELETE, EVERYTHING, ""));

        assertThatThrownBy(() -> jobs.undo(first.id(), OPERATOR)).hasMessageContainingAll("already undone", undo.id());
        assertThat(jobs.status(first.id()).undoUntil()).isEmpty();
        assertThat(end(jobs.undo(second.id(), OPERATOR)).done()).isOne();
    }

    @Test
    @Tag("slow")
    void anUndoThatWasRefusedCanBeRepeatedAndTellsEqualMessagesApart() throws Exception {
        for (String customer : List.of("Adams", "Baker", "Clark")) {
            sender.putCopy("BOQ", Sender.text("x".repeat(6000) + customer));
        }
        run(request(DELETE, ids(list(MessageQuery.ALL).subList(0, 1)), ""));
        JobStatus delete = run(request(DELETE, EVERYTHING, ""));
        queueManager.mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(1)");
        assertThat(end(jobs.undo(delete.id(), OPERATOR))).extracting(JobStatus::done, JobStatus::refused)
                .containsExactly(1, 1);
        run(request(DELETE, EVERYTHING, ""));

        assertThat(end(jobs.undo(delete.id(), OPERATOR))).extracting(JobStatus::total, JobStatus::done)
                .containsExactly(1, 1);
        assertThat(new String(queueManager.queue("BOQ").browse().get(0).data(), StandardCharsets.UTF_8))
                .endsWith("Clark");
    }

    @Test
    void aPurgeLeavesTheEqualMessageThatAnotherJournalHasPutThere() throws Exception {
        sender.putCopy("BOQ", Sender.text("copy"));
        try (Journal other = openJournal(directory.resolve("other"));
                FailureServices elsewhere = new FailureServices(MBEANS, other, directory, Instant::now)) {
            await().until(() -> other.status().available());
            JobStatus theirs = elsewhere.jobs().deleteFromQueue(new QueueRange("LP.ORDERS", "BOQ", "", 1), false,
                    OPERATOR);
            sender.putCopy("BOQ", Sender.text("copy"));
            run(request(DELETE, EVERYTHING, ""));

            advance(Duration.ofHours(73));

            awaitDepth(TRASH, 1);
            elsewhere.jobs().undo(theirs.id(), OPERATOR);
            awaitDepth("BOQ", 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"browse", "browse&format=json", "export", "copy&target=OTHER", "move&target=OTHER",
        "delete&permanently=true"})
    @Tag("slow")
    void queueWorkReachesOnlyWhatItsOwnJournalKeepsOnTheTrash(String verb) throws Exception {
        MQMessage ours = Sender.text("ours");
        MQMessage theirs = Sender.text("theirs");
        sender.put("BOQ", ours);
        run(request(DELETE, EVERYTHING, ""));
        sender.put("BOQ", theirs);
        try (Journal other = openJournal(directory.resolve("other"));
                FailureServices elsewhere = new FailureServices(MBEANS, other, directory, Instant::now)) {
            await().until(() -> other.status().available());
            elsewhere.jobs().deleteFromQueue(new QueueRange("LP.ORDERS", "BOQ", "", 1), false, OPERATOR);
        }
        String work = PORT + "queue-work?queue=" + TRASH + "&verb=" + verb;

        assertThat(List.of("&most=5", "&messageId=ID:" + HexFormat.of().formatHex(theirs.messageId)))
                .allSatisfy(range -> assertThat(console.send(work + range)).startsWith("409")
                        .contains("no job of this console").doesNotContain("theirs"));
        assertThat(bodies(TRASH)).containsExactly("ours", "theirs");
        assertThat(console.send(work + "&messageId=ID:" + HexFormat.of().formatHex(ours.messageId))).startsWith("200");
    }

    @Test
    void anEditKeepsItsOriginalUntilThePurgeAndCannotBeUndone() throws Exception {
        System.setProperty(EDIT, "true");
        sender.put("BOQ", Sender.jms("ORDERS", "", "wrong"));
        String id = list(MessageQuery.ALL).get(0).id();
        byte[] body = "right".getBytes(StandardCharsets.UTF_8);
        queueManager.mqsc("ALTER QLOCAL(" + TRASH + ") MAXMSGL(1)");
        assertThatThrownBy(() -> jobs.editAndResend(id, body, "ORDERS", false, OPERATOR))
                .isInstanceOf(NoTrashException.class).hasMessageContaining(TRASH);
        assertThat(List.of(depth("BOQ"), depth("ORDERS"))).containsExactly(1, 0);
        queueManager.mqsc("ALTER QLOCAL(" + TRASH + ") MAXMSGL(1000) MAXDEPTH(1)");

        String job = jobs.editAndResend(id, body, "ORDERS", false, OPERATOR).job();

        assertThat(List.of(bodies("ORDERS"), bodies(TRASH))).containsExactly(List.of("right"), List.of("wrong"));
        assertThat(jobs.status(job)).extracting(JobStatus::action, JobStatus::state, JobStatus::resumable)
                .containsExactly(Action.EDIT, JobState.DONE, false);
        assertThatThrownBy(() -> jobs.undo(job, OPERATOR)).hasMessageContaining("cannot be undone");
        assertThat(console.send("GET /jobs/" + job + "/original")).isEqualTo("200 wrong");
        advance(Duration.ofHours(73));
        awaitDepth(TRASH, 0);
        assertThat(console.send("GET /jobs/" + job + "/original")).startsWith("404");
    }

    @Test
    void anOriginalIsAsConfidentialAsItsPort() throws Exception {
        System.setProperty(EDIT, "true");
        sender.put("BOQ", Sender.jms("ORDERS", "", "secret"));
        String job = jobs.editAndResend(list(MessageQuery.ALL).get(0).id(), new byte[] {'x'}, "ORDERS", false, OPERATOR)
                .job();

        assertThatThrownBy(() -> contents.readKept(job, VIEWER)).isInstanceOf(SecurityException.class);
        rules.set("allow originals\nhide port LP.ORDERS");
        assertThatThrownBy(() -> contents.readKept(job, OPERATOR)).isInstanceOf(SecurityException.class);
        rules.set("allow originals\nhide port LP.REFUNDS");
        assertThat(contents.readKept(job, OPERATOR).bytes()).asString(StandardCharsets.UTF_8).isEqualTo("secret");
    }

    @Test
    void aDeleteInTheFirstFormatIsUndone() throws Exception {
        MQMessage kept = Sender.withSharedId(Sender.text("order"));
        kept.feedback = 943_430_920;
        sender.put(TRASH, Sender.withSharedId(Sender.text("somebody else's")), kept);
        String rows = Files.readString(Path.of("src/test/resources/io/github/backstop/console/trash-1/jobs.sql"));
        journal.database().transaction(connection -> Sql.update(connection, rows));

        end(jobs.undo(jobs.recent().jobs().get(0).id(), OPERATOR));

        assertThat(bodies("BOQ")).containsExactly("order");
        assertThat(first("BOQ")).extracting(back -> back.report, back -> back.feedback).containsExactly(64, 65536);
    }

    private static MQMessage order(Route route) {
        MQMessage order = Sender.jms("ORDERS", "", "order");
        return route == Route.DEAD_LETTER ? Sender.dead(2053, "ORDERS", "", 0, order) : order;
    }

    private String delete(Route route, MQMessage message, String more) {
        String id = "ID:" + HexFormat.of().formatHex(message.messageId);
        return console.send(switch (route) {
            case SELECTION -> "POST /jobs/delete?confirm=1&id=" + id;
            case INPUT, BACKOUT, DEAD_LETTER -> PORT + "messages/" + id + "/delete?place=" + route;
            case QUEUE_BY_ID -> PORT + "queue-work?verb=delete&queue=OTHER&messageId=" + id;
            case QUEUE_BY_LIMIT -> PORT + "queue-work?verb=delete&queue=OTHER&most=5";
        } + more);
    }

    private MQMessage first(String queue) throws MQException {
        try (QueueCursor cursor = QueueCursor.open(sender.connection(), queue, QueueCursor.BROWSE)) {
            return cursor.next(null, 0, 0).orElseThrow();
        }
    }
}
