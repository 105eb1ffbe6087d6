// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.SimulatedPort.Fault;
import io.github.backstop.fleet.member.SimulatedServer;
import io.github.backstop.fleet.watch.AlertSimulation.Sent;
import java.util.Map;
import javax.management.JMException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of a port's alert. {@link AlertSequencesTest} generates many more. */
class PortAlertsTest extends SimulatedAlerts {

    @ParameterizedTest
    @EnumSource(names = {"OUTAGE", "HANG", "STOP_AND_BACKLOG"})
    void aSlowRestartEndsNothingButAnIdleEmptyQueueDoes(Fault fault) throws JMException {
        fleet.boot("a", 0, 0);
        assertThat(during(fault, 180)).hasSameSizeAs(fault.events());

        fleet.boot("a", 0, 50);
        assertThat(texts(180)).isEmpty();

        during(Fault.STOP_AND_IDLE, 120);
        assertThat(fleet.open()).extracting(Sent::event).containsExactly("stopped");
    }

    @Test
    void aNewActionIsSentSoonAndAnEarlierOneOnceAndThenAfterFifteenMinutes() throws JMException {
        fleet.boot("a", 0, 0);
        assertThat(during(Fault.NO_QUEUE_MANAGER, 40)).singleElement().asString().contains("Start the queue manager");
        assertThat(during(Fault.WRONG_PASSWORD, 30)).isEmpty();
        assertThat(texts(10)).singleElement().asString().contains("Correct the password");

        assertThat(during(Fault.NO_QUEUE_MANAGER, 40)).singleElement().asString().contains("Start the queue manager");
        assertThat(during(Fault.WRONG_PASSWORD, 780)).isEmpty();
        assertThat(texts(180)).singleElement().asString().contains("Correct the password");
        assertThat(during(Fault.NO_QUEUE_MANAGER, 40)).singleElement().asString().contains("Start the queue manager");
        assertThat(fleet.sent).allMatch(one -> one.firing() && one.event().equals("paused"));
    }

    @Test
    void serversWithDifferentFaultsAgreeOnOneAction() throws JMException {
        fleet.boot("a", 0, 0);
        fleet.boot("b", 0, 0);
        fleet.faults.putAll(Map.of("a", Fault.WRONG_PASSWORD, "b", Fault.NO_QUEUE_MANAGER));

        assertThat(texts(120)).hasSize(1);
    }

    @Test
    void aRowOfAnEarlierReleaseGetsItsActionSilently() throws JMException {
        fleet.sql("insert into backstop_alert (kind, subject, messages) values ('PAUSED', 'orders', 0)");
        fleet.boot("a", 0, 0);

        assertThat(during(Fault.NO_QUEUE_MANAGER, 60)).isEmpty();
        assertThat(during(Fault.WRONG_PASSWORD, 60)).singleElement().asString().contains("Correct the password");
    }

    /** 0.9.0 stores no action, and 0.10.0 no mark. */
    @ParameterizedTest
    @ValueSource(strings = {"", "restore"})
    void aRowOfAnEarlierReleaseTellsOfAnExpiryOnlyAtItsEnd(String action) throws JMException {
        fleet.sql("insert into backstop_alert (kind, subject, messages, actions) values ('PAUSED', 'orders', 0, '"
                + action + "')");
        SimulatedServer upgraded = fleet.boot("a", 0, 0);
        assertThat(during(Fault.OUTAGE, 120)).isEmpty();

        upgraded.port.expiring = true;

        assertThat(texts(120)).isEmpty();
        assertThat(during(Fault.NONE, 60)).singleElement().asString().contains("may have expired");
    }

    @Test
    void aServerThatTakesItsTroubleWithItCuresNothing() throws JMException {
        SimulatedServer refused = fleet.boot("a", 0, 0);
        fleet.boot("b", 0, 0);
        fleet.faults.put("a", Fault.WRONG_PASSWORD);
        assertThat(texts(60)).hasSize(1);

        refused.end(false);

        assertThat(texts(280)).isEmpty();
        assertThat(texts(40)).singleElement().asString()
                .contains("has left 1 of 2 servers, and is no longer watched", "its paused alert")
                .doesNotContain("no action", "stay on");
    }

    @Test
    void aQueueIsWatchedUntilItsLastPortIsRetired() throws JMException {
        fleet.sql("insert into backstop_alert (kind, subject, messages, witnesses) values ('PAUSED', 'old', 0, ''), "
                + "('BACKED_OUT', 'OWN', 1, 'old'), ('FILLING', 'OLD', 9, 'old'), ('BACKED_OUT', 'OF.0.9.0', 1, ''), "
                + "('BACKED_OUT', 'SHARED', 1, 'old' || chr(30) || 'orders')");
        fleet.boot("a", 0, 60);

        assertThat(fleet.pass(50)).extracting(Sent::subject).containsExactlyInAnyOrder("old", "OWN", "OLD");
        assertThat(fleet.pass(60)).as("once the remaining port has shown its queues").extracting(Sent::subject)
                .containsExactlyInAnyOrder("SHARED", "OF.0.9.0");
        assertThat(fleet.sent).noneMatch(one -> one.firing() || one.saysCured());
    }
}
