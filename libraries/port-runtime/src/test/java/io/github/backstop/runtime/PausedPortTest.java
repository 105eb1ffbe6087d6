// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What operators see of a pause, and what ends one. */
class PausedPortTest extends RetryForFixture {

    /** The port counts failures, and makes its first attempt after five seconds. */
    private SimulatedQueue paused(boolean wrapped, int sessions) {
        SimulatedQueue queue = new SimulatedQueue(0, wrapped, id -> outage, "maximumSessions", "" + sessions,
                "maximumRetries", "5");
        outage = KNOWN;
        queue.put("first");
        queue.settle();
        return queue;
    }

    private static int failedAttempts(SimulatedQueue queue) {
        return queue.port().outages().status().orElseThrow().failedAttempts();
    }

    private static void remove(SimulatedQueue queue, String id) {
        assertThat(queue.model.delete(id)).isTrue();
        queue.port().waiting().removedElsewhere(id);
    }

    @ParameterizedTest
    @CsvSource({"0, PAUSED, OUTAGE_PAUSED", "300, RETRYING, WAITS_AT_MESSAGE"})
    void anOutageIsToldFromAWaitAtOneMessage(String retryFor, String condition, PortMessage logged) {
        PortFixture fixture = new PortFixture("outageDetection", "true", "retryFor", retryFor).open();

        fixture.deliver("first", 1, DeliveryOutcome.ROLLED_BACK, KNOWN);
        fixture.work.runAll();

        assertThat(fixture.port.health().condition()).isEqualTo(condition);
        assertThat(fixture.lastEvent().message()).isEqualTo(logged);
    }

    @Test
    void anAttemptOnRequestReplacesTheScheduledOneBeforeItsConsumerOpens() {
        PortFixture fixture = new PortFixture("outageDetection", "true", "maximumRetries", "5").open();
        fixture.deliver("first", 1, DeliveryOutcome.ROLLED_BACK, KNOWN);
        PortOutages outages = fixture.port.outages();
        assertThat(outages.status().orElseThrow().nextAttempt()).isPresent();

        outages.tryNow();

        assertThat(outages.status().orElseThrow().nextAttempt()).isEmpty();
        outages.tryNow();
        fixture.work.runAll();
        fixture.deliver("first", 2, DeliveryOutcome.COMMITTED, null);
        fixture.work.runAll();
        assertThat(fixture.port.state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void aLostConnectionIsNoPause() {
        SimulatedQueue queue = ordered();

        queue.consumer().loseConnection();

        assertThat(queue.port().health().condition()).isEqualTo("RECOVERING");
    }

    @Test
    void messagesThatOnlyAnOutageHoldsUpAreNotReportedAsFailing() {
        SimulatedQueue queue = unordered();
        outage = KNOWN;
        queue.put("good", 6);

        queue.runFor(600);

        assertThat(queue.port().waiting().count()).isEqualTo(6);
        assertThat(queue.port().health().failingCount()).isZero();
    }

    @Test
    void anOutageDoesNotTurnAStopIntoAPause() {
        PortFixture fixture = new PortFixture("outageDetection", "true").open();
        Delivery delivery = (Delivery) fixture.port.enter();
        delivery.started("first", 1, false);
        fixture.port.stop();

        delivery.completed(DeliveryOutcome.ROLLED_BACK, KNOWN);
        fixture.work.runAll();

        assertThat(fixture.port.state().kind()).isEqualTo(Kind.STOPPED);
        assertThat(fixture.port.outages().count()).isZero();
    }

    @Test
    void theRemovalOfTheMessageThatAPortWaitsAtEndsTheWaitWithoutAnAttempt() {
        SimulatedQueue queue = ordered();
        queue.put("bad");
        queue.settle();
        assertThat(isPaused(queue)).isTrue();

        remove(queue, "bad");

        assertThat(isPaused(queue)).isFalse();
    }

    @Test
    void theRemovalOfAMessageDoesNotEndAnOutage() {
        SimulatedQueue queue = paused(false, 1);
        queue.put("second");

        remove(queue, "first");
        queue.settle();

        assertThat(failedAttempts(queue)).isEqualTo(1);
    }

    @Test
    void aRemovedMessageLeavesNoFailuresAndNoPutBackBehind() {
        SimulatedQueue queue = new SimulatedQueue(3, id -> KNOWN, "maximumRetries", "5");
        queue.put("first");
        queue.model.inhibit(true);
        queue.settle();
        FailureRecord record = queue.port().outages().record();
        MessageKey message = record.states().withId("first").get(0);
        assertThat(record.putBacks().owes(message)).isTrue();
        assertThat(record.current(message.text())).isPresent();

        remove(queue, "first");

        assertThat(record.putBacks().owes(message)).isFalse();
        assertThat(record.current(message.text())).isEmpty();
    }

    @Test
    void anOperatorsAttemptDoesNotOvertakeTheOnlySession() {
        SimulatedQueue queue = paused(false, 1);
        queue.slow.put("first", Duration.ofSeconds(3));
        queue.put("second");
        queue.runFor(5);

        queue.port().outages().tryNow();
        queue.runFor(3);

        assertThat(queue.calls).containsExactly("first", "first");
        assertThat(failedAttempts(queue)).isEqualTo(1);
    }

    @Test
    void aDeliveryThatBeginsLateInAnAttemptGetsItsWholeTenSeconds() {
        SimulatedQueue queue = paused(true, 8);
        queue.model.clear();
        queue.runFor(5 + 8);
        queue.slow.put("late", Duration.ofHours(1));
        queue.put("late");

        queue.runFor(9);
        assertThat(failedAttempts(queue)).isZero();
        queue.runFor(1);

        assertThat(failedAttempts(queue)).isEqualTo(1);
    }

    @Test
    void aDeliveryThatHangsDoesNotFailTheNextAttemptToo() {
        SimulatedQueue queue = paused(true, 8);
        queue.slow.put("first", Duration.ofHours(1));
        queue.runFor(5 + 10);
        assertThat(failedAttempts(queue)).isEqualTo(1);

        queue.runFor(10 + 10);

        assertThat(queue.port().state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void aMalformedMessageDoesNotKeepThePortPaused() {
        PortFixture fixture = new PortFixture("outageDetection", "true", "maximumRetries", "5").open();
        fixture.deliver("first", 1, DeliveryOutcome.ROLLED_BACK, KNOWN);
        fixture.port.outages().tryNow();
        fixture.work.runAll();

        fixture.deliver("first", 2, DeliveryOutcome.ROLLED_BACK, new NumberFormatException("no price"));
        fixture.work.runAll();

        assertThat(fixture.port.state().kind()).isEqualTo(Kind.STARTED);
    }
}
