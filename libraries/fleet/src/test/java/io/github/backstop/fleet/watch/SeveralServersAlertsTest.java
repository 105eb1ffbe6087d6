// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.SimulatedPort.Fault;
import io.github.backstop.fleet.member.SimulatedServer;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The alerts of a port whose servers differ. */
class SeveralServersAlertsTest extends SimulatedAlerts {
    private static final String MAY_REMAIN = "on server b since its pause, so the fault may remain there";
    private static final int NEVER = 99_999;

    private final SimulatedServer serverA = fleet.boot("a", 0, 0);
    private final SimulatedServer serverB = fleet.boot("b", 0, 0);

    @Test
    void aServerWhoseDeliveriesKeepFailingGetsNoEndUntilItCommits() throws JMException {
        serverB.port.pausesEvery = NEVER;
        fleet.faults.put("b", Fault.LOST_DIRECTORY);
        assertThat(texts(1200)).singleElement().asString().contains("on server b (1 of 2 servers): paused");

        assertThat(during(Fault.NONE, 60)).singleElement().asString().contains("A delivery has succeeded")
                .doesNotContain("may remain");
    }

    @Test
    void aServerThatFailsEveryDeliveryOfAnOrderedPortIsNamedOnce() throws JMException {
        fleet.pass(30);
        fleet.faults.put("b", Fault.SHORT_WAITS);
        assertThat(texts(90)).singleElement().asString().contains("on server b (1 of 2 servers)");
        assertThat(texts(600)).isEmpty();

        assertThat(during(Fault.NONE, 60)).singleElement().asString().contains("A delivery has succeeded");
    }

    /** A third server never gets a message, and so commits nothing. */
    @ParameterizedTest
    @CsvSource({"NONE, SHORT_WAITS_AND_COMMITS", "SHORT_WAITS_AND_COMMITS, SHORT_WAITS_AND_COMMITS",
        "SHORT_WAITS, SHORT_WAITS"})
    @Tag("slow")
    void shortWaitsOnAHealthyFleetDoNotAddUp(Fault ofA, Fault ofB) throws JMException {
        fleet.boot("c", 0, 0);
        fleet.faults.putAll(Map.of("a", ofA, "b", ofB, "c", Fault.NONE_AND_IDLE));

        assertThat(texts(300)).isEmpty();
    }

    /** Both servers have committed before, and b then gets nothing but poison. */
    @ParameterizedTest
    @CsvSource({"NONE_AND_IDLE, true", "NONE, true", "NONE_AND_IDLE, false"})
    @Tag("slow")
    void norDoThoseThatEndInAMoveOrWhileNoServerCommits(Fault ofA, boolean moved) throws JMException {
        fleet.pass(30);
        fleet.faults.put("a", ofA);
        fleet.pass(30);
        serverB.port.poison = moved;
        fleet.faults.put("b", Fault.SHORT_WAITS);

        assertThat(texts(300)).isEmpty();
    }

    @Test
    void norDoThoseOfDifferentServers() throws JMException {
        fleet.boot("c", 0, 0);
        for (String server : List.of("b", "c")) {
            fleet.faults.put(server, Fault.SHORT_WAITS);
            fleet.pass(10);
            fleet.faults.put(server, Fault.NONE_AND_IDLE);
            fleet.pass(50);
        }

        assertThat(fleet.sent).isEmpty();
    }

    @Test
    void norDoesAShortWaitAddToAShortDisconnection() throws JMException {
        fleet.faults.put("b", Fault.SHORT_WAITS);
        fleet.pass(40);
        during(Fault.NO_QUEUE_MANAGER, 10);
        during(Fault.NONE, 60);

        assertThat(fleet.sent).isEmpty();
    }

    @Test
    void poisonThatHoldsUpAnOrderedPortIsOneAlert() throws JMException {
        during(Fault.POISON_IN_ORDER, 900);
        during(Fault.NONE, 120);

        assertThat(fleet.sent).extracting(AlertSimulation.Sent::firing).containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({"LOST_DIRECTORY, NONE, false", "LOST_DIRECTORY, NONE, true", "POISON_IN_ORDER, NONE_AND_IDLE, false"})
    @Tag("console")
    void anIdleServerGetsItsEndAfterFifteenMinutes(Fault fault, Fault ofA, boolean restart) throws JMException {
        fleet.faults.put("a", ofA);
        passWithOnB(fault);
        if (restart) {
            fleet.boot("b", 0, 0);
        }
        fleet.faults.put("b", Fault.NONE_AND_IDLE);

        assertThat(texts(900)).isEmpty();
        assertThat(texts(60)).singleElement().asString().contains(MAY_REMAIN);
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_AND_IDLE", "STANDBY"})
    void aServerThatTakesNoMessagesGetsItsEndAtOnce(Fault next) throws JMException {
        passWithOnB(Fault.LOST_DIRECTORY);
        fleet.faults.put("b", next);

        assertThat(texts(60)).first().asString().contains(MAY_REMAIN);
    }

    @Test
    void aLostConnectionNeedsNoCommitEvenAfterAShortPause() throws JMException {
        during(Fault.POISON_IN_ORDER, 10);
        during(Fault.NO_QUEUE_MANAGER, 60);

        assertThat(during(Fault.NONE_AND_IDLE, 90)).singleElement().asString().contains("no longer holds up");
    }

    @Test
    void aLostConnectionIsNotTheLastWordOfAnAlertThatAwaitsACommit() throws JMException {
        passWithOnB(Fault.LOST_DIRECTORY);
        during(Fault.NO_QUEUE_MANAGER, 50);

        assertThat(during(Fault.NONE_AND_IDLE, 120)).singleElement().asString().contains(MAY_REMAIN);
        assertThat(fleet.lastWord().firing()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"HANG", "STOP_AND_IDLE", "WRONG_PASSWORD", "SOME_FAIL"})
    @Tag("slow")
    void aNotificationNamesItsServer(Fault fault) throws JMException {
        passWithOnB(fault);

        assertThat(fleet.lastWord().text()).startsWith("Port orders (reads ORDERS), on server b (1 of 2 servers): ")
                .doesNotContain("delivers nothing until");
    }

    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    @Tag("slow")
    void itNamesTheServerWhoseRemedyItGivesAndCountsTheOthers(String refused, String other) throws JMException {
        fleet.boot("c", 0, 0);
        fleet.faults.put(refused, Fault.WRONG_PASSWORD);
        fleet.faults.put(other, Fault.NO_QUEUE_MANAGER);

        assertThat(texts(60)).singleElement().asString()
                .contains("on server " + refused + " and 1 more (2 of 3 servers): ", "Correct the password");
    }

    /** Messages wait on both, but a thread dump of the standby would show nothing. */
    @ParameterizedTest
    @CsvSource({"a, b", "b, a"})
    @Tag("slow")
    void aHangNamesItsServerAndNotTheStandby(String hung, String standby) throws JMException {
        fleet.pass(60); // until the next poll, so that both see the stall at once
        fleet.faults.put(hung, Fault.HANG);
        fleet.faults.put(standby, Fault.STANDBY_AND_BACKLOG);

        assertThat(texts(240)).singleElement().asString().contains("on server " + hung, "thread dump");
    }

    /** It cannot see the queue, so it must not say that no message was there. */
    @ParameterizedTest
    @CsvSource({"false, NONE_AND_IDLE, Check where they went", "false, NONE, A delivery has succeeded",
        "true, NONE_AND_IDLE, that it missed are lost", "true, NONE, that it missed are lost"})
    @Tag("slow")
    void aServerEndsTheAlertOfAPortThatItDoesNotRun(boolean nonDurable, Fault after, String end) throws JMException {
        fleet.boot("a", NEVER, 0);
        fleet.removeWebhook("b");
        serverB.port.nonDurable = nonDurable;
        during(Fault.NONE_AND_IDLE, 30);
        during(Fault.NO_QUEUE_MANAGER, 60);

        assertThat(during(after, 90)).singleElement().asString().contains(end).doesNotContain("No message was seen");
    }

    @Test
    void aNonDurablePortThatLeavesAServerHasLostPublications() throws JMException {
        serverA.port.nonDurable = true;
        serverB.port.nonDurable = true;
        passWithOnB(Fault.WRONG_PASSWORD);
        serverB.end(false);

        assertThat(texts(330)).singleElement().asString().contains("no longer watched", "that it missed are lost")
                .doesNotContain("the queue");
    }

    @Test
    void aGoneServersReturnProvesNothingAboutItsLockedMessages() throws JMException {
        serverB.end(true);
        assertThat(texts(120)).singleElement().asString().contains("the console's database");
        fleet.boot("b", 0, 0);

        assertThat(texts(60)).singleElement().asString().contains("may stay locked").doesNotContain("no action");
    }

    private void passWithOnB(Fault fault) throws JMException {
        fleet.faults.put("b", fault);
        fleet.pass(120);
    }
}
