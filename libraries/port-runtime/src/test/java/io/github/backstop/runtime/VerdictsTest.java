// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.FailureCount;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.PutBackWorker;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.runtime.support.QueueModel;
import io.github.backstop.runtime.support.QuietPortLog;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the port writes down when a delivery ends. Deliveries are made by hand, so that debts stay to be seen. */
@ExtendWith(QuietPortLog.class)
class VerdictsTest {

    private static final MessageKey MESSAGE = new MessageKey("m", Fingerprint.NONE);
    private static final Throwable KNOWN = RetryForFixture.KNOWN;
    private static final Throwable UNKNOWN = RetryForFixture.UNKNOWN;
    private static final Throwable MALFORMED = RetryForFixture.PAGE;

    private SimulatedQueue queue;

    private void open(int threshold, String... settings) {
        queue = new SimulatedQueue(threshold, id -> null, Stream.concat(Stream.of("maximumRetries", "-1",
                "maximumSessions", "5"), Stream.of(settings)).toArray(String[]::new));
    }

    private FailureRecord record() {
        return queue.port().outages().record();
    }

    private Delivery begin(String id, int providerCount) {
        Delivery delivery = (Delivery) queue.port().enter(queue.consumer());
        assertThat(delivery.started(id, providerCount, providerCount > 1)).isTrue();
        return delivery;
    }

    private static Outcome fail(Delivery delivery, Throwable thrown) {
        delivery.completed(DeliveryOutcome.ROLLED_BACK, thrown);
        return delivery.outcome;
    }

    @ParameterizedTest
    @CsvSource({"CONNECTION_BROKEN, 3, 2, true", "REFUSED_BY_GATE, 3, 2, true", "CONNECTION_BROKEN, 3, 1, false",
        "CONNECTION_BROKEN, 0, 2, false"})
    void aDeliveryThatWasCutShortDoesNotCount(DeliveryOutcome end, int threshold, int count, boolean owed) {
        open(threshold);
        begin("m", count).completed(end, null);
        assertThat(record().states().of(MESSAGE)).extracting(FailureCount::failures, FailureCount::own)
                .containsExactly(count - 1, true);
        assertThat(record().putBacks().owes(MESSAGE)).isEqualTo(owed);
    }

    @ParameterizedTest
    @CsvSource({"REFUSED_BY_GATE, 3, true", "REFUSED_BY_GATE, 2, false", "CONNECTION_BROKEN, 3, false"})
    void withoutDetectionOnlyAShutdownAtTheThresholdOwesAPutBack(DeliveryOutcome end, int count, boolean owed) {
        open(3, "outageDetection", "false");
        begin("m", count).completed(end, null);
        assertThat(record().putBacks().owes(MESSAGE)).isEqualTo(owed);
    }

    @Test
    void aSuccessEndsTheDebtAndTheSuspicion() {
        open(2);
        Delivery slow = begin("m", 1);
        assertThat(fail(begin("m", 1), UNKNOWN).verdict()).isEqualTo(Verdict.PUT_BACK);
        assertThat(record().states().of(MESSAGE).own()).isTrue();
        slow.completed(DeliveryOutcome.COMMITTED, null);
        assertThat(record().putBacks().isEmpty()).isTrue();
        fail(begin("other", 1), KNOWN);
        assertThat(record().putBacks().owes(MESSAGE)).isFalse();
    }

    /** A rollback precedes its verdict, so only the delivery's start tells the put-back that it was overtaken. */
    @Test
    void aLastDeliveryWithoutAVerdictWithdrawsThePutBack() {
        open(2);
        QueueModel messages = new QueueModel(2);
        messages.putBackedOut("m");
        assertThat(fail(begin("m", 1), UNKNOWN).verdict()).isEqualTo(Verdict.PUT_BACK);
        begin("m", 2);
        messages.rollBackElsewhere("m");

        try (PutBackWorker worker = new PutBackWorker(record().putBacks(), messages)) {
            worker.runDue();
        }

        assertThat(messages.find(MESSAGE)).hasValue(2);
        assertThat(record().putBacks().owes(MESSAGE)).isFalse();
    }

    @Test
    void aFaultOfTheMessageEndsItsDebtUnlessTimeDecides() {
        open(5);
        record().owePutBack(MESSAGE, 1);
        fail(begin("m", 1), UNKNOWN);
        assertThat(record().putBacks().owes(MESSAGE)).isTrue();
        fail(begin("m", 2), MALFORMED);
        assertThat(record().putBacks().owes(MESSAGE)).isFalse();
        assertThat(record().states().of(MESSAGE).failures()).isEqualTo(2);

        open(5, "retryFor", "60");
        record().owePutBack(MESSAGE, 1);
        fail(begin("m", 1), MALFORMED);
        assertThat(record().putBacks().owes(MESSAGE)).isTrue();
    }

    @Test
    void messagesThatIbmsClientWillMoveLeaveNoEntry() {
        open(3);
        fail(begin("malformed", 1), MALFORMED);
        fail(begin("unknown", 1), UNKNOWN);
        assertThat(Stream.of("malformed", "unknown").map(record().states()::hasId)).containsExactly(false, true);
    }

    @Test
    void theCheckForAnOutageWaitsForDeliveriesThatAreRunning() {
        open(2);
        Delivery running = begin("running", 2);
        fail(begin("other", 1), UNKNOWN);
        assertThat(fail(begin("m", 2), UNKNOWN).verdict()).isEqualTo(Verdict.PUT_BACK);
        assertThat(fail(running, UNKNOWN).verdict()).isEqualTo(new Verdict.Pause(true));
        assertThat(queue.port().outages().status()).as("a check is no pause").isEmpty();
        assertThat(queue.port().outages().pause().orElseThrow().failed).hasSize(3).containsKey(MESSAGE);
    }

    @Test
    void anOutageCancelsTheMovesThatItCaused() {
        open(2);
        fail(begin("m", 1), UNKNOWN);
        assertThat(fail(begin("m", 2), UNKNOWN).verdict()).isInstanceOf(Verdict.Move.class);
        assertThat(record().pendingMove("m", 3)).isPresent();
        fail(begin("other", 1), KNOWN);
        assertThat(record().hasPendingMoves()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, MESSAGE", "60, ENVIRONMENT"})
    void inAnOutageOfAnotherKindAMalformedMessageIsExcusedOnlyIfTimeDecides(String retryFor, Blame blame) {
        open(0, "retryFor", retryFor, "outagePause", "1");
        Delivery malformed = begin("m", 1);
        for (int number = 0; !queue.port().outages().isPaused(); number++) {
            queue.time.advance(Duration.ofMillis(300));
            fail(begin("good" + number, 1), KNOWN);
        }
        assertThat(fail(malformed, MALFORMED).blame()).isEqualTo(blame);
    }

    @Test
    void aRunOfPoisonIsWorkedThroughWithOneSessionIfItNeedsPutBacks() {
        Suspect poison = new Suspect(MESSAGE, Blame.UNKNOWN, "shop.Failure", 1, 1, Instant.EPOCH);
        open(0);
        queue.port().outages().recent.proved(poison, List.of(), 3);
        assertThat(queue.port().outages().needsOneSession()).isFalse();

        open(3);
        assertThat(queue.port().outages().needsOneSession()).isFalse();
        fail(begin("m", 1), KNOWN);
        queue.port().outages().dismiss();
        queue.port().outages().recent.proved(poison, List.of(), 3);
        queue.port().stop();
        queue.settle();
        queue.port().start();
        queue.settle();
        Delivery good = begin("good", 1);
        assertThat(good.activation.settings().maximumSessions()).isEqualTo(1);
        good.completed(DeliveryOutcome.COMMITTED, null);
        queue.settle();
        assertThat(begin("next", 1).activation.settings().maximumSessions()).isEqualTo(5);
    }

    @Test
    void thePauseCountsItsFailedAttemptsAndOnlyAPauseCanBeDismissed() {
        queue = new SimulatedQueue(0, id -> KNOWN);
        assertThatThrownBy(queue.port().outages()::dismiss).hasMessageContaining("is not paused");
        queue.put("m");
        queue.runFor(1);
        assertThat(queue.port().outages().status().orElseThrow().failedAttempts()).isZero();
        queue.runFor(5);
        assertThat(queue.port().outages().status().orElseThrow().failedAttempts()).isEqualTo(1);
    }

    @Test
    void anAttemptThatCannotConnectIsFollowedByAnotherAndItsTimeDoesNotCount() {
        PortFixture port = new PortFixture("retryFor", "60").open();
        port.deliver("m", 1, DeliveryOutcome.ROLLED_BACK, UNKNOWN);
        port.work.runAll();
        port.delegate.failNext(new ConnectException("no broker"));
        for (int attempt = 0; attempt < 2; attempt++) {
            port.time.advance(Duration.between(port.time.instant(),
                    port.port.outages().status().orElseThrow().nextAttempt().orElseThrow()));
            port.work.runAll();
        }
        assertThat(port.port.outages().attemptProblem()).contains("no broker");
        assertThat(port.deliver("m", 2, DeliveryOutcome.ROLLED_BACK, UNKNOWN)).isTrue();
        assertThat(port.port.outages().record().states().of(MESSAGE).retry().orElseThrow().failedFor()).isZero();
        assertThat(port.port.outages().attemptProblem()).isEmpty();
    }
}
