// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.net.ConnectException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of retryFor where a message waits alone. */
class RetryForTest extends RetryForFixture {

    @ParameterizedTest
    @MethodSource("causes")
    void twelveOfFortyMessagesWaitForTheirServiceAndTheOthersDoNot(Throwable cause) {
        SimulatedQueue queue = unordered();
        outage = cause;
        for (int i = 0; i < 40; i++) {
            String id = (i % 10 < 3 ? "needs" : "free") + i;
            queue.put(id);
            queue.settle();
            assertThat(queue.processed.contains(id)).isEqualTo(id.startsWith("free"));
            queue.runFor(2);
        }
        assertThat(queue.port().waiting().count()).isEqualTo(12);

        outage = null;
        queue.runFor(60);

        assertThat(queue.processed).hasSize(40).doesNotHaveDuplicates();
        assertThat(queue.port().outages().count()).isZero();
        assertThat(queue.port().waiting().count()).isZero();
        assertThat(queue.model.putBacks()).isZero();
    }

    @ParameterizedTest
    @MethodSource("causes")
    void aMessageIsMovedAtItsFirstFailureAfterRetryFor(Throwable cause) {
        SimulatedQueue queue = unordered();
        poison = cause;
        queue.put("bad");

        flow(queue, 302); // the retries follow after 1, 2, 4, 8, 16, 32 and then 60 s
        assertThat(queue.backedOut).isEmpty();
        flow(queue, 1);

        assertThat(queue.backedOut).containsExactly("bad");
        assertThat(queue.calls).filteredOn("bad"::equals).hasSize(11);
    }

    @Test
    void aKnownOutageCauseCountsNoTimeWhileNothingSucceeds() {
        SimulatedQueue queue = unordered();
        poison = KNOWN;
        queue.put("bad");
        flow(queue, 3);

        queue.runFor(3600);

        assertThat(failedFor(queue)).isEqualTo(Duration.ofSeconds(3));
        assertThat(queue.port().state().kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void fourMessagesOnAQuietQueuePauseNothing() {
        SimulatedQueue queue = unordered();
        queue.put("bad", 4);

        queue.runFor(303);

        assertThat(queue.backedOut).hasSize(4);
        assertThat(queue.port().outages().count()).isZero();
    }

    @ParameterizedTest
    @MethodSource("causes")
    void fiveMessagesPauseThePortForAKnownCauseAndTwentyForAnother(Throwable cause) {
        SimulatedQueue queue = unordered("outagePause", "7");
        int count = cause == KNOWN ? 5 : 20;
        outage = cause;
        queue.put("good", count);

        queue.runFor(6);
        assertThat(isPaused(queue)).isFalse();
        queue.runFor(1);
        assertThat(isPaused(queue)).isTrue();
        queue.runFor(3600);
        assertThat(failedFor(queue)).isZero();
        outage = null;
        queue.runFor(120);

        assertThat(queue.processed).containsExactlyInAnyOrderElementsOf(ids("good", count));
        assertThat(queue.port().outages().count()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 19})
    void fewerStopTheClocksButHoldUpNoNewMessage(int count) {
        SimulatedQueue queue = unordered();
        queue.put("bad", count);
        queue.runFor(3600);
        assertThat(queue.port().health().condition()).isEqualTo("FAILING");

        queue.put("free");
        queue.settle();
        assertThat(queue.processed).containsExactly("free");
        queue.runFor(300);
        assertThat(queue.backedOut).isEmpty();
        queue.runFor(60);

        assertThat(queue.backedOut).hasSize(count);
        assertThat(queue.port().outages().count()).isZero();
    }

    @Test
    @Tag("slow")
    void inheritedMessagesPauseNothing() {
        SimulatedQueue queue = unordered();
        for (int i = 0; i < 250; i++) {
            queue.put("bad" + i);
            flow(queue, 1);
        }

        queue.restartServer();
        queue.runFor(3600);

        assertThat(queue.port().outages().count()).isZero();
        assertThat(queue.backedOut).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 100"})
    void aDeepQueueIsLeftAloneAfterTwoHundredFailuresAndIsReadOnlyOnce(boolean known, int swept) {
        SimulatedQueue queue = unordered();
        outage = known ? KNOWN : UNKNOWN;
        queue.put("good", 5000);

        queue.settle();
        assertThat(queue.calls).hasSize(200 + 3 + swept);
        int toTheEnd = queue.model.browsed();
        queue.runFor(5 + 10);

        assertThat(queue.calls).hasSize(200 + 3 + 4 + 4 + 3 * swept);
        assertThat(queue.model.browsed() - toTheEnd).isEqualTo(2 * (100 + 31));
    }

    @Test
    void goodMessagesBehindALongRunOfBadOnesFlow() {
        SimulatedQueue queue = unordered();
        queue.put("bad", 650);
        queue.put("free", 20);

        queue.settle();

        assertThat(queue.processed).hasSize(20).startsWith("free19", "free0");
        assertThat(queue.backedOut).isEmpty();
    }

    @Test
    void messagesThatFailedAmongGoodOnesAreMovedAlthoughTheQueueIsQuietNow() {
        SimulatedQueue queue = unordered();
        queue.put("bad", 6);
        queue.put("free");

        queue.runFor(303);

        assertThat(queue.backedOut).hasSize(6);
    }

    @Test
    void anEmptyQueueEndsThePauseAndItsEvidence() {
        SimulatedQueue queue = unordered();
        queue.put("bad", 20);
        queue.runFor(10);
        queue.model.clear();

        queue.runFor(10);
        queue.put("bad");
        queue.runFor(303);

        assertThat(queue.backedOut).containsExactly("bad");
        assertThat(queue.port().outages().count()).isEqualTo(1);
    }

    @Test
    void timeInWhichThePortIsStoppedOrDisconnectedDoesNotCount() {
        SimulatedQueue queue = unordered("recoveryInterval", "1000");
        queue.put("bad");
        queue.runFor(7);

        queue.port().stop();
        queue.runFor(1000);
        queue.port().start();
        queue.runFor(8);
        queue.port().connectionLost(new ConnectException());
        queue.runFor(1016);

        assertThat(queue.calls).hasSize(6);
        assertThat(failedFor(queue)).isEqualTo(Duration.ofSeconds(7));
    }

    @Test
    void aRestartStartsTheClockAgain() {
        SimulatedQueue queue = unordered();
        queue.put("bad");
        queue.runFor(250);

        queue.restartServer();
        queue.runFor(359);
        assertThat(queue.backedOut).isEmpty();
        queue.runFor(1);

        assertThat(queue.backedOut).containsExactly("bad");
    }

    @Test
    void aMessageThatIsSentAgainStartsAnew() {
        SimulatedQueue queue = unordered();
        queue.put("bad");
        queue.runFor(250);
        queue.model.clear();

        queue.put("bad");
        queue.runFor(1);

        assertThat(failedFor(queue)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aListedPoisonExceptionGoesAtOnceAlsoInAPause() {
        SimulatedQueue queue = unordered("poisonExceptions", ArithmeticException.class.getName());
        poison = new ArithmeticException();
        outage = UNKNOWN;
        queue.put("bad0");
        queue.put("good", 20);
        queue.runFor(10);
        assertThat(queue.backedOut).containsExactly("bad0");

        queue.put("bad1");
        queue.runFor(5);

        assertThat(queue.backedOut).containsExactly("bad0", "bad1");
        assertThat(isPaused(queue)).isTrue();
    }

    @Test
    void anExplicitMaximumRetriesCountsOnlyFailuresOutsideAnOutage() {
        SimulatedQueue queue = unordered("maximumRetries", "3");
        poison = KNOWN;
        queue.put("bad");
        queue.runFor(63);
        assertThat(queue.port().state().kind()).isEqualTo(Kind.STARTED);

        poison = UNKNOWN;
        queue.runFor(180);

        assertThat(queue.port().state().stoppedBy()).isEqualTo(StoppedBy.POISON);
        assertThat(queue.calls).hasSize(7 + 3);
    }

    @Test
    void aDismissedOutageLetsTheClocksRun() {
        SimulatedQueue queue = unordered();
        poison = KNOWN;
        queue.put("bad", 8);
        queue.runFor(60);

        queue.port().outages().dismiss();
        queue.runFor(420);

        assertThat(queue.backedOut).hasSize(8);
    }

    // ---- a threshold on the queue

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void aThresholdNeitherEndsTheWaitNorResetsTheDelay(int threshold) {
        SimulatedQueue queue = queue(threshold, false);
        queue.put("bad");

        flow(queue, 302);
        assertThat(queue.backedOut).isEmpty();
        flow(queue, 1);

        assertThat(queue.backedOut).containsExactly("bad");
        assertThat(queue.calls).filteredOn("bad"::equals).hasSize(11);
        assertThat(queue.model.putBacks()).isEqualTo(10 / (threshold - 1));
    }

    @Test
    void aMessageAtTheThresholdStaysWhilePutsAreInhibited() {
        SimulatedQueue queue = queue(2, false);
        outage = UNKNOWN;
        queue.put("good");
        queue.model.inhibit(true);
        queue.runFor(900);
        assertThat(queue.port().health().problem()).startsWith("1 message cannot be put back");

        outage = null;
        queue.model.inhibit(false);
        queue.runFor(2);

        assertThat(queue.processed).containsExactly("good");
        assertThat(queue.calls).hasSize(3);
    }
}
