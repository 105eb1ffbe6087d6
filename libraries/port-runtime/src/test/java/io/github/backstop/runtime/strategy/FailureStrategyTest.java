// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.failure.Rejection;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RedeliveryDelay;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.PutBackWorker;
import io.github.backstop.runtime.retry.PutBacks;
import io.github.backstop.runtime.retry.RecentOutcomes;
import io.github.backstop.runtime.retry.RedeliveryTimes;
import io.github.backstop.runtime.retry.RetryBudget;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import io.github.backstop.runtime.support.QueueModel;
import io.github.backstop.runtime.support.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The counts, moves and put-backs that follow from the failures of one message. */
class FailureStrategyTest {

    private static final String COUNTED = "maximumRetries=3";
    private static final String OUTAGES = "outageDetection=true maximumRetries=3";
    private static final String TIMED = "retryFor=300 keepOrder=false";
    private static final String ID = "order";
    private static final MessageKey MESSAGE = new MessageKey(ID, Fingerprint.NONE);

    private final VirtualTime time = new VirtualTime();
    private final FailureRecord record = new FailureRecord(time::millis, time, () -> { },
            new FailureRecord().crashes(), new FailureRecord().waits());
    private final RecentOutcomes recent = new RecentOutcomes(record.states());
    private FailureStrategy strategy;

    private void start(String settings, int threshold, boolean chooses) {
        PortSettings.Builder values = PortSettings.builder();
        Stream.of(settings.split(" ")).map(pair -> pair.split("="))
                .forEach(pair -> values.set(pair[0], pair[1], SettingSource.ADMIN_OBJECT));
        record.judgeBy(PoisonPolicy.of(new PortMode(values.build(),
                chooses ? PortMode.Access.ANY : PortMode.Access.NEXT, Optional.of(new RequeueRule(threshold, "")))));
        strategy = FailureStrategy.of(new FailureStrategy.Parts(record, recent, () -> chooses));
    }

    private PausingStrategy pausing() {
        return (PausingStrategy) strategy;
    }

    private FailedDelivery failure(int count) {
        return new FailedDelivery(ID, count, new FailureCause("shop.Failure", "503", ""), time.instant());
    }

    private Suspect suspect(int count) {
        return Suspect.of(failure(count), Blame.UNKNOWN, count, 1);
    }

    private Outcome fail(int count) {
        return fail(failure(count), Blame.UNKNOWN);
    }

    private Outcome fail(FailedDelivery failure, Blame hint) {
        return strategy.failed(new FailureStrategy.Failed(failure,
                Suspect.of(failure, hint, failure.deliveryCount(), 1), 0, Optional.empty(), false));
    }

    private int number(int providerCount) {
        return strategy.number(ID, Map.of(), providerCount);
    }

    private Trial trial(int attempt, Suspect suspect) {
        return pausing().trial(new Trial.Plan(attempt, suspect, 1, record.policy()), Object::new);
    }

    @Test
    void withoutOutageDetectionEveryFailureIsTheFaultOfItsMessage() {
        start(COUNTED, 0, true);

        assertThat(fail(failure(1), Blame.ENVIRONMENT).blame()).isEqualTo(Blame.MESSAGE);
    }

    @Test
    void failuresOnOtherServersCountUntilAnOutageExplainsThem() {
        start(OUTAGES, 0, true);
        fail(1);
        assertThat(number(3)).isEqualTo(3);

        pausing().excuse(suspect(1));

        assertThat(number(3)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {OUTAGES, TIMED})
    void aMessageThatIsSentAgainStartsAnew(String settings) {
        start(settings, 0, true);
        fail(1);
        assertThat(number(2)).isEqualTo(2);
        record.moveNext(MESSAGE, Verdict.Move.because("an operator has ended its wait"));

        assertThat(number(1)).isEqualTo(1);
        assertThat(record.hasPendingMoves()).isFalse();
    }

    @Test
    void retryForIgnoresTheCountThatAMessageArrivesWith() {
        start(TIMED, 0, true);

        assertThat(number(40)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0, false", "2, 0, 0, true", "1, 1000, 0, true", "1, 0, 3, true"})
    void theFirstAttemptTriesOtherMessagesOnlyIfThePortKeepsNoOrder(int sessions, int delay, int threshold,
            boolean triesOthers) {
        start(OUTAGES + " maximumSessions=" + sessions + " redeliveryDelay=" + delay, threshold, true);
        Trial trial = trial(1, suspect(1));

        trial.failed(suspect(2));

        assertThat(trial.isDone()).isEqualTo(!triesOthers);
    }

    @ParameterizedTest
    @CsvSource({"1, false, false, true", "1, true, false, true", "5, true, true, true", "5, false, true, false"})
    void aCheckThatFindsNoOutageMakesTheFailuresCountAgain(int failures, boolean otherSucceeds, boolean stops,
            boolean needsNoFurtherCheck) {
        start(OUTAGES, 0, true);
        fail(failures);
        pausing().excuse(suspect(failures));
        Trial trial = trial(0, suspect(failures));
        if (otherSucceeds) {
            trial.succeeded();
            trial.failed(suspect(failures));
        } else {
            trial.noMessage();
        }

        assertThat(pausing().blame(trial, Optional.of(failure(failures)), List.of())).isEqualTo(stops);

        assertThat(number(failures + 2)).isEqualTo(failures + 1);
        assertThat(fail(failures + 1).blame()).isEqualTo(needsNoFurtherCheck ? Blame.MESSAGE : Blame.UNKNOWN);
    }

    @Test
    void onlyARedeliveryThatNoFailureExplainsMayFollowACrash() {
        start(TIMED, 0, true);
        assertThat(strategy.mayHaveCrashed(ID, 1)).isFalse();
        assertThat(strategy.mayHaveCrashed(ID, 2)).isTrue();

        fail(1);

        assertThat(strategy.mayHaveCrashed(ID, 2)).isFalse();
    }

    @Test
    void aPutBackDoesNotHideACrash() {
        start(TIMED, 3, true);

        record.owePutBack(MESSAGE, 2);

        assertThat(strategy.mayHaveCrashed(ID, 1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {COUNTED, OUTAGES})
    void aPortThatCountsKeepsNoRedeliveryFromTheBean(String settings) {
        start(settings, 0, true);
        assertThat(strategy.mayHaveCrashed(ID, 2)).isFalse();

        fail(2);

        assertThat(strategy.awaitsEndOf(failure(2))).isFalse();
        assertThat(strategy.awaitsEndOf(MESSAGE, true)).isFalse();
    }

    @Test
    void aDeliveryThatTimedOutDoesNotHoldUpItsMessageOnceThatIsSentAgain() {
        start(TIMED, 0, true);
        FailedDelivery timedOut = fail(1).failure().orElseThrow();
        assertThat(strategy.awaitsEndOf(timedOut)).isTrue();

        record.left(MESSAGE.text());
        time.advance(Duration.ofSeconds(1));
        fail(1);

        assertThat(strategy.awaitsEndOf(timedOut)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRejectedMessageIsMovedByThePortUnlessAWrappedAdapterDoesThat(boolean chooses) {
        start(COUNTED, 0, chooses);
        Verdict.Move move = new Verdict.Move(1, "INVALID");

        Outcome outcome = fail(FailedDelivery.rejected(ID, 1, new Rejection("INVALID", "no price"), time.instant()),
                Blame.POISON);

        assertThat(outcome.verdict()).isEqualTo(move);
        assertThat(record.pendingMove(MESSAGE.text(), 2)).isEqualTo(chooses ? Optional.of(move) : Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {OUTAGES, TIMED})
    void aMessageThatIsToBeMovedIsNotPutBack(String settings) {
        start(settings, 3, true);
        record.putBacks().owe(MESSAGE, PutBacks.Reason.OUTAGE, false);

        fail(failure(1), Blame.POISON);

        assertThat(record.hasPendingMoves()).isTrue();
        assertThat(record.putBacks().owes(MESSAGE)).isFalse();
    }

    /** A rollback precedes its verdict, so the verdict can also come after the put-back. */
    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "6, false", "7, false", "10, false", "2, true", "3, true", "6, true"})
    void aFailureDuringAPutBackDoesNotRestartTheCount(int threshold, boolean lateVerdict) {
        start("outageDetection=true maximumRetries=-1 maximumSessions=3", threshold, true);
        QueueModel queue = new QueueModel(threshold);
        queue.put(ID);
        int racing = failUntilPutBackIsOwed(queue) + 1;
        queue.duringPutBack = () -> {
            assertThat(number(racing)).isEqualTo(racing);
            strategy.begins(ID, Map.of(), racing);
            queue.rollBackElsewhere(ID);
            if (!lateVerdict) {
                fail(racing);
            }
        };

        try (PutBackWorker worker = new PutBackWorker(record.putBacks(), queue)) {
            worker.runDue();
            if (lateVerdict) {
                fail(racing);
            }
        }

        int next = queue.find(MESSAGE).orElseThrow() + 1;
        assertThat(number(next)).isEqualTo(racing + 1);
        assertThat(record.pendingMove(MESSAGE.text(), next).isPresent()).isEqualTo(racing == threshold);
        assertThat(record.putBacks().isEmpty()).isTrue();
        if (racing == threshold) {
            assertThat(number(1)).as("once it is sent again").isEqualTo(1);
        }
    }

    /** A port that has stopped meanwhile numbers the delivery, and then keeps it from the bean. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aLastDeliveryThatNeverBeganDoesNotCancelThePutBack(int threshold) {
        start("outageDetection=true maximumRetries=-1 maximumSessions=3", threshold, true);
        QueueModel queue = new QueueModel(threshold);
        queue.put(ID);
        number(failUntilPutBackIsOwed(queue) + 1);
        queue.rollBackElsewhere(ID);

        try (PutBackWorker worker = new PutBackWorker(record.putBacks(), queue)) {
            worker.runDue();
        }

        assertThat(queue.find(MESSAGE)).hasValue(0);
        assertThat(number(1)).isEqualTo(threshold);
    }

    private int failUntilPutBackIsOwed(QueueModel queue) {
        int failures = 0;
        while (!record.putBacks().owes(MESSAGE)) {
            queue.rollBackElsewhere(ID);
            fail(number(++failures));
        }
        return failures;
    }

    @Test
    void theMessageThatBeginsAnOutageIsPutBack() {
        start(TIMED, 3, true);
        fail(1);

        pausing().outageBegins(suspect(1)).forEach(pausing()::excuse);

        assertThat(record.putBacks().owes(MESSAGE)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, false, true", "2, false, false", "1, true, false"})
    void quickRetriesMayTakeEverySessionUntilOneFails(int providerCount, boolean putBack, boolean mayTakeLast) {
        start(TIMED, 3, true);
        if (putBack) {
            fail(1);
        }
        record.retrySucceeded();
        RetryBudget budget = new RetryBudget(record, 2, time::millis, id -> false);
        budget.begun(new Object(), "running");
        RedeliveryTimes<String> times = new RedeliveryTimes<>(id -> new RedeliveryTimes.Found(id, id, 1),
                RedeliveryDelay.of(strategy.settings), budget, time::millis, () -> 0);
        times.holds(MESSAGE.id(), 1);
        time.advance(Duration.ofSeconds(1));

        fail(providerCount);

        assertThat(times.due()).isNull();
        assertThat(times.retry()).isEqualTo(mayTakeLast ? MESSAGE.id() : null);
    }
}
