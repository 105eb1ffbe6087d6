// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.SimulatedPort;
import io.github.backstop.fleet.member.SimulatedPort.Fault;
import io.github.backstop.fleet.watch.AlertSimulation.Sent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import javax.management.JMException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a reader believes who sees only the latest notification about a port. */
class LastWordTest extends SimulatedAlerts {
    private final SimulatedPort port = fleet.boot("a", 0, 0).port;

    @ParameterizedTest
    @CsvSource({"0, 100, paused stalled paused", "60, 0, paused missing missing paused", "0, 60, paused"})
    void aPauseThatOutlastsARestartHasIt(int deploying, int firstDelivery, String events) throws JMException {
        during(Fault.POISON_IN_ORDER, 60);
        fleet.boot("a", deploying, 120).port.firstDelivery = firstDelivery;
        fleet.pass(360);

        assertThat(fleet.sent).extracting(Sent::event).containsExactly(events.split(" "));
        assertThat(fleet.lastWord().text()).isEqualTo(fleet.sent.get(0).text());
    }

    @Test
    void alertsThatTakeTurnsAreRepeatedOnceAndThenAfterFifteenMinutes() throws JMException {
        for (int turn = 0; turn < 3; turn++) {
            during(Fault.HANG, 100);
            during(Fault.POISON_IN_ORDER, 50);
        }
        assertThat(fleet.sent).extracting(Sent::event).containsExactly("stalled", "paused", "stalled", "paused");

        assertThat(during(Fault.HANG, 840)).singleElement().asString().contains("thread dump");
    }

    /** A stall has followed a pause, whose messages were expiring. Never change the file. */
    @Test
    void storedAlertsKnowWhichHadIt() throws Exception {
        fleet.sql(Files.readString(Path.of("src/test/resources/released/0.11.0/alerts.sql")));
        assertThat(during(Fault.HANG, 120)).isEmpty();

        assertThat(during(Fault.OUTAGE, 120)).singleElement().asString().contains("paused by an outage");
    }

    /**
     * The messages of a pause were expiring before it needed another action. A stall followed, and then the pause was
     * repeated. Never change the file.
     */
    @Test
    void storedAlertsKeepTheirRepetitionAndWhatTheySaidOfAnExpiry() throws Exception {
        fleet.sql(Files.readString(Path.of("src/test/resources/released/0.11.0/repeated-alerts.sql")));
        fleet.sql("update backstop_alert set raised_at = current_timestamp");
        assertThat(during(Fault.HANG, 120)).singleElement().asString().contains("thread dump");
        assertThat(during(Fault.POISON_IN_ORDER, 60)).as("a second repetition").isEmpty();

        port.lifetime = 60;

        assertThat(during(Fault.HANG, 180)).singleElement().asString().contains("expire while");
        assertThat(during(Fault.NONE, 60)).hasSize(2).allMatch(end -> end.contains("messages may have expired"));
    }

    /** The port's server could not recover after a crash. Never change the file. */
    @Test
    void aStoredAlertOfAServerThatCannotRecoverIsSentAgainOnlyForAnotherAction() throws Exception {
        fleet.sql(Files.readString(Path.of("src/test/resources/released/0.14.0/alerts.sql")));
        port.cannotRecover = true;
        assertThat(during(Fault.STOP_AND_IDLE, 120)).isEmpty();

        port.cannotRecover = false;

        assertThat(texts(120)).singleElement().asString().contains("operator");
    }

    @Test
    void aServerWithoutItsDatabaseCorrectsItToo() throws Exception {
        during(Fault.POISON_IN_ORDER, 60);
        try (WebhookReceiver chat = new WebhookReceiver()) {
            Outbox outbox = fleet.restartAlerts("a", new Webhook(chat.settings(0).webhook().orElseThrow()));
            fleet.pass(10);
            fleet.servers.get("a").problem = "the database is down";
            during(Fault.HANG, 100);
            during(Fault.POISON_IN_ORDER, 100);
            fleet.servers.get("a").problem = "";
            assertThat(texts(100)).isEmpty();

            outbox.send(Instant.now());
            assertThat(chat.events()).containsExactly("stalled firing orders", "paused firing orders");
        }
    }

    @Test
    void anEndDoesNotHideAnotherAlert() throws JMException {
        during(Fault.STOP_AND_BACKLOG, 180);

        assertThat(during(Fault.STOP_AND_IDLE, 180)).satisfiesExactly(
                end -> assertThat(end).contains("Another alert of this port is still open"),
                stop -> assertThat(stop).contains("Start the port"));
    }

    @Test
    void theTimeOfAPauseIsNoStall() throws JMException {
        during(Fault.POISON_IN_ORDER, 180);

        assertThat(during(Fault.HANG, 60)).isEmpty();
    }

    @Test
    void aStartThatNeverEndsWarnsOfWaitingMessages() throws JMException {
        fleet.boot("a", 0, 9999);

        assertThat(texts(300)).isEmpty();
        assertThat(texts(180)).singleElement().asString().contains("starting");
    }

    @Test
    void anExpiryThatBeginsLaterIsSentOnce() throws JMException {
        assertThat(during(Fault.OUTAGE, 120)).singleElement().asString().doesNotContain("expire while");
        port.expiring = true;
        assertThat(texts(60)).singleElement().asString().contains("expire while").doesNotContain("stay on the queue");

        fleet.boot("a", 0, 0).port.expiring = true;
        assertThat(texts(180)).isEmpty();
        assertThat(during(Fault.NONE, 60)).singleElement().asString().contains("may have expired");
    }

    @ParameterizedTest
    @CsvSource({"STOP_AND_BACKLOG, 60, true", "HANG, 60, true", "HANG, 86400, false", "SOME_FAIL, 60, false"})
    void aPollShowsTheExpiryToAPortThatRetriesNothing(Fault fault, int lifetime, boolean warns) throws JMException {
        port.lifetime = lifetime;
        during(fault, 180);

        assertThat(fleet.lastWord().text()).contains(warns ? "expire while they wait" : "stay on the queue");
    }

    @ParameterizedTest
    @EnumSource(names = {"OUTAGE", "POISON_IN_ORDER", "HANG", "NO_QUEUE_MANAGER"})
    @Tag("slow")
    void anEndSaysWhetherADeliveryHasSucceeded(Fault fault) throws JMException {
        during(Fault.NONE, 30);
        during(fault, 120);
        assertThat(during(Fault.NONE_AND_IDLE, 120)).singleElement().asString()
                .contains("No delivery has succeeded since, so the fault may remain");

        during(fault, 120);
        during(Fault.NONE, 10);
        assertThat(during(Fault.NONE_AND_IDLE, 120)).singleElement().asString()
                .contains("A delivery has succeeded").doesNotContain("may remain");
    }

    @ParameterizedTest
    @CsvSource({"NONE_AND_IDLE, false, true", "NONE_AND_IDLE, true, false", "POISON_IN_ORDER, false, false",
        "OUTAGE, false, false", "HANG, false, false"})
    @Tag("slow")
    void aReconnectionAsksForNoSearchIfNoMessageWasSeen(Fault before, boolean restart, boolean harmless)
            throws JMException {
        during(before, 120);
        during(Fault.NO_QUEUE_MANAGER, 120);
        if (restart) {
            fleet.boot("a", 0, 0);
        }

        assertThat(during(Fault.NONE_AND_IDLE, 120)).isNotEmpty().allSatisfy(end -> assertThat(end)
                .contains(harmless ? "No message was seen" : "Check where they went").doesNotContain("lost"));
    }

    @ParameterizedTest
    @CsvSource({"STOP_AND_IDLE, NONE", "STOP_AND_IDLE, NONE_AND_IDLE", "NO_QUEUE_MANAGER, NONE",
        "NO_QUEUE_MANAGER, NONE_AND_IDLE"})
    @Tag("slow")
    void anEndDoesNotHideTheLossOfANonDurableSubscription(Fault fault, Fault after) throws JMException {
        port.nonDurable = true;
        during(fault, 60);

        assertThat(during(after, 120)).singleElement().asString().contains("publications that it missed are lost")
                .doesNotContain("No action", "the queue");
    }

    @ParameterizedTest
    @EnumSource(names = {"HANG", "SOME_FAIL"})
    void aNonDurableSubscriptionThatStayedOpenHasMissedNothing(Fault fault) throws JMException {
        port.nonDurable = true;
        during(fault, 120);

        assertThat(during(Fault.NONE, 240)).singleElement().asString().contains("A delivery has succeeded")
                .doesNotContain("lost");
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_QUEUE_MANAGER", "OUTAGE", "HANG", "SOME_FAIL", "STOP_AND_IDLE"})
    @Tag("slow")
    void anAlertVouchesOnlyForPersistentMessagesAndItsEndForNone(Fault fault) throws JMException {
        assertThat(during(fault, 120)).singleElement().asString().contains("Persistent messages stay");

        assertThat(during(Fault.NONE, 240)).singleElement().asString().doesNotContainIgnoringCase("no action", "stay");
    }

    @Test
    void aCommitBeforeAStopOnOneServerIsNoSuccessAfterIt() throws JMException {
        fleet.boot("b", 0, 0);
        during(Fault.NONE, 30);
        during(Fault.NONE_AND_IDLE, 60);
        fleet.faults.put("a", Fault.STOP_AND_IDLE);
        fleet.pass(60);

        assertThat(during(Fault.NONE_AND_IDLE, 60)).singleElement().asString().contains("No successful delivery");
    }

    @Test
    void aStopAfterTheSuccessDoesNotDenyIt() throws JMException {
        during(Fault.SOME_FAIL, 120);
        during(Fault.NONE, 30);

        assertThat(during(Fault.STOP_AND_IDLE, 300)).filteredOn(text -> text.contains("no failing messages"))
                .singleElement().asString().doesNotContain("No delivery has succeeded");
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_QUEUE_MANAGER", "STOP_AND_IDLE"})
    @Tag("slow")
    void anInterruptionAfterTheSuccessDoesNotDenyIt(Fault fault) throws JMException {
        during(Fault.SOME_FAIL, 120);
        during(Fault.NONE, 30);
        during(fault, 30);

        assertThat(during(Fault.NONE_AND_IDLE, 360)).singleElement().asString().contains("no failing messages")
                .doesNotContain("No delivery has succeeded");
    }

    @Test
    void anEndDoesNotDenyTheSuccessOfAnotherServer() throws JMException {
        fleet.boot("b", 0, 0);
        fleet.faults.put("a", Fault.WRONG_PASSWORD);
        fleet.pass(60);
        fleet.faults.put("b", Fault.NONE_AND_IDLE);
        fleet.pass(60);

        assertThat(during(Fault.NONE_AND_IDLE, 120)).singleElement().asString()
                .doesNotContain("No delivery has succeeded");
    }

    @Test
    void anEndRecallsAnExpiryThatALaterActionDidNotMention() throws JMException {
        port.expiring = true;
        during(Fault.OUTAGE, 120);
        during(Fault.NO_QUEUE_MANAGER, 60);

        assertThat(during(Fault.NONE, 60)).singleElement().asString().endsWith("messages may have expired.");
    }

    @Test
    void aCommitBeforeTheFirstLookProvesNothingEitherWay() throws JMException {
        during(Fault.OUTAGE, 120);
        fleet.boot("a", 0, 0);
        during(Fault.NONE, 10);

        assertThat(during(Fault.NONE_AND_IDLE, 120)).singleElement().asString()
                .contains("No delivery is known to have succeeded");
    }

    @Test
    void serversWithDifferentClassesAreCountedTogether() throws JMException {
        SimulatedPort other = fleet.boot("b", 0, 0).port;
        other.exception = "java.net.ConnectException";
        other.expiring = true;

        assertThat(during(Fault.OUTAGE, 120)).singleElement().asString()
                .startsWith("Port orders (reads ORDERS), on 2 of 2 servers: ")
                .contains("java.sql.SQLException", "expire while").doesNotContain("secret");
        port.exception = "shop.NoStock";
        assertThat(texts(120)).isEmpty();
    }
}
