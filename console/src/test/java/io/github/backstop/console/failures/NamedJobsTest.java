// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The resend of a port's message, and the move of any queue's messages, as the API offers them. */
class NamedJobsTest extends Incident {
    private static final String MOVE = "POST /ports/LP.ORDERS/queue-work?verb=move&queue=";

    private TestServer console;

    private void startApi(boolean withJournal) throws Exception {
        if (!withJournal) {
            restartConsole(Files.createFile(directory.resolve("a file")), directory);
        }
        console = new TestServer(MBEANS, journal, directory);
    }

    @AfterEach
    void stopApi() {
        console.failures.close();
    }

    private String resend(String port, FailedMessage row) {
        return console.send("POST /ports/" + port + "/messages/" + row.id() + "/resend?place=BACKOUT");
    }

    private ListenerPortMXBean failOn(String queue, String backoutQueue, int depth) throws Exception {
        ListenerPortMXBean port = startedPort(queue, 5);
        awaitDepth(backoutQueue, depth);
        port.stop();
        return Ports.awaitState("LP." + queue, "STOPPED");
    }

    @Test
    void aResendIsAJobThatTakesWhatFailedOnThePortAndNoCopyThatOnlyNamesItsQueue() throws Exception {
        resendsOnlyItsOwn(true);
    }

    @Test
    @Tag("console")
    void withoutTheJournalThePortsOwnRecordOfTheFailureCounts() throws Exception {
        resendsOnlyItsOwn(false);
    }

    private void resendsOnlyItsOwn(boolean withJournal) throws Exception {
        startApi(withJournal);
        sender.put("ORDERS", Sender.jms("ORDERS", "", "failed here"));
        ListenerPortMXBean port = failOn("ORDERS", "BOQ", 1);
        FailedMessage own = list(MessageQuery.ALL).get(0);
        sender.put("BOQ", Sender.jms("ORDERS", "", "copy"));
        FailedMessage copy = list(MessageQuery.ALL).stream().filter(row -> !row.id().equals(own.id())).findAny()
                .orElseThrow();

        assertThat(resend("LP.ORDERS", copy)).startsWith("409").contains("jms.Dst", "--origin");
        assertThat(resend("LP.ORDERS", own)).startsWith("200")
                .contains("message " + own.id() + " was sent again, from queue BOQ to queue ORDERS");
        assertThat(resend("LP.ORDERS", own)).startsWith("409").contains("it is not on queue BOQ");

        assertThat(bodies("ORDERS")).containsExactly("failed here");
        assertThat(console.failures.jobs().recent().jobs()).extracting(JobStatus::action, JobStatus::complete)
                .containsExactly(tuple(Action.RESEND, true));
        assertThat(port.getHistory()).anyMatch(entry -> entry.getText().contains("was sent again"));
    }

    @Test
    @Tag("console")
    void withoutTheJournalCopiesThatFailedOnTwoPortsWaitForTheOperator() throws Exception {
        startApi(false);
        sender.putCopy("REFUNDS", Sender.jms("REFUNDS", "", "one"));
        sender.putCopy("RETURNS", Sender.jms("REFUNDS", "", "one"));
        failOn("REFUNDS", "SHARED", 1);
        failOn("RETURNS", "SHARED", 2);

        assertThat(list(MessageQuery.ALL)).hasSize(2)
                .allSatisfy(row -> assertThat(resend("LP.REFUNDS", row)).startsWith("409").contains("--origin"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("console")
    void aMoveIsAJobThatEndsAtARefusal(boolean withJournal) throws Exception {
        startApi(withJournal);
        stoppedPort("ORDERS");
        queueManager.mqsc("ALTER QLOCAL(REFUNDS) MAXDEPTH(3)");
        sender.put("OTHER", 5, i -> Sender.text("m" + i));

        assertThat(console.send(MOVE + "OTHER&target=REFUNDS&most=2")).startsWith("200")
                .contains("move of queue OTHER: 2 messages");
        assertThat(console.send(MOVE + "OTHER&target=REFUNDS")).startsWith("409").contains("1 of 3", "MQRC_Q_FULL");
        assertThat(console.send(MOVE + "OTHER&target=RETURNS@QM1")).startsWith("409");
        assertThat(console.send(MOVE + "OTHER&target=ORDERS.TRASH")).startsWith("409").contains("is a trash queue");
        assertThat(console.send(MOVE + "OTHER&target=RETURNS&messageId=ID:" + "12".repeat(24))).startsWith("409")
                .contains("is not on queue OTHER");
        assertThat(console.send(MOVE + "SHARED&target=RETURNS")).startsWith("200").contains(": 0 messages");

        assertThat(bodies("REFUNDS")).containsExactly("m0", "m1", "m2");
        assertThat(bodies("OTHER")).containsExactly("m3", "m4");
        assertThat(console.failures.jobs().recent().jobs()).extracting(JobStatus::action, JobStatus::done)
                .containsExactly(tuple(Action.MOVE, 0), tuple(Action.MOVE, 1), tuple(Action.MOVE, 2));
    }

    @Test
    @Tag("console")
    void noMessageOvertakesOneThatIsTooLongForTheTarget() throws Exception {
        startApi(true);
        stoppedPort("ORDERS");
        queueManager.mqsc("ALTER QLOCAL(REFUNDS) MAXMSGL(100)");
        sender.put("OTHER", 3, i -> Sender.text(i == 1 ? "long".repeat(100) : "m" + i));

        assertThat(console.send(MOVE + "OTHER&target=REFUNDS")).startsWith("409").contains("1 of 3", "2030");

        assertThat(bodies("REFUNDS")).containsExactly("m0");
    }
}
