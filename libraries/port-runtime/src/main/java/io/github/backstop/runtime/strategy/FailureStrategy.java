// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.strategy;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.port.verdict.Evidence;
import io.github.backstop.port.verdict.PoisonPolicy;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.CauseClassifier;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.MessageStates;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.RecentOutcomes;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.UnthrownFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Asks the {@link PoisonPolicy} about deliveries that have ended, and records what follows: counts, clocks,
 * put-backs and moves. A port chooses one when it starts. All methods but {@link #number} and {@link #mayHaveCrashed}
 * run under the port's lock.
 */
public abstract sealed class FailureStrategy permits Counted, PausingStrategy {

    /**
     * What a strategy works with.
     *
     * @param canFetch whether the port's consumer can fetch a given message
     */
    public record Parts(FailureRecord record, RecentOutcomes recent, BooleanSupplier canFetch) { }

    /**
     * One failed delivery.
     *
     * @param pausedBy      the failure that began the port's present pause
     * @param othersRunning whether other deliveries are in progress
     */
    public record Failed(FailedDelivery failure, Suspect suspect, long tookMillis, Optional<Suspect> pausedBy,
            boolean othersRunning) { }

    final PoisonPolicy policy;
    final PortMode mode;
    final PortSettings settings;
    final FailureRecord record;
    final MessageStates states;
    final RecentOutcomes recent;
    private final BooleanSupplier canFetch;

    FailureStrategy(Parts parts) {
        record = parts.record();
        recent = parts.recent();
        canFetch = parts.canFetch();
        policy = record.policy();
        mode = policy.mode();
        settings = mode.settings();
        states = record.states();
    }

    /** Returns the strategy for the record's present mode. */
    public static FailureStrategy of(Parts parts) {
        return switch (parts.record().mode().kind()) {
            case COUNTED -> new Counted(parts);
            case COUNTED_WITH_OUTAGES -> new CountedWithOutages(parts);
            case FLOW -> new FlowStrategy(parts);
            case ORDERED -> new OrderedStrategy(parts);
        };
    }

    /**
     * Returns the number under which a delivery counts towards the limits.
     *
     * @param counted by the provider; the first is 1
     */
    public abstract int number(String id, Map<String, String> traits, int counted);

    /** The bean now gets the message. A delivery that has only a {@link #number} can still be refused. */
    public void begins(String id, Map<String, String> traits, int counted) { }

    /** Returns whether this is a redelivery that the port cannot explain, and for which it keeps crash notes. */
    public boolean mayHaveCrashed(String id, int providerCount) {
        return false;
    }

    /** Returns what the exception alone says; see {@link CauseClassifier#classify}. */
    public Blame hint(Throwable thrown, FailureCause reported) {
        CauseClassifier classifier = CauseClassifier.of(mode, canFetch());
        return UnthrownFailure.blame(thrown, exception -> classifier.classify(exception, reported));
    }

    public abstract Outcome failed(Failed failed);

    /** A shutdown or a broken connection has raised the provider's count, which says nothing about the message. */
    public abstract void interrupted(MessageKey message, DeliveryOutcome end, int providerCount, int number);

    /** Returns whether redeliveries of the message must wait until the bean has left this timed-out delivery. */
    public boolean awaitsEndOf(FailedDelivery timedOut) {
        return false;
    }

    /**
     * The same for a delivery that began before the consumer was opened again, and may have lost its connection.
     *
     * @param backedOut whether the message now offered has a higher count, which a duplicate would not have
     */
    public boolean awaitsEndOf(MessageKey interrupted, boolean backedOut) {
        return false;
    }

    /** The message has been processed, or an operator has removed it. It must not be fetched back either. */
    public final void forget(MessageKey message) {
        states.end(message.text());
        record.waits().forget(message);
        record.putBacks().cancel(message);
        recent.drop(message);
    }

    /**
     * Numbers the delivery of a message that has failed more often in another mode than this one allows. It gets a last
     * delivery, so that a good message is not moved unseen and a bad one does not stop the port.
     */
    final int afterChangeOfMode(int number) {
        return mode.threshold() > 0 ? Math.min(number, mode.threshold()) : number;
    }

    final boolean canFetch() {
        return canFetch.getAsBoolean();
    }

    /**
     * Gives the verdict, and schedules the move that it may call for.
     *
     * @param ownNumber the number of the delivery after which the message is moved, behind a wrapped adapter
     */
    final Outcome judge(Failed failed, Evidence evidence, Duration failedFor, int ownNumber) {
        FailedDelivery failure = failed.failure();
        Suspect suspect = failed.suspect();
        Verdict verdict = failure.rejection().<Verdict>map(rejection -> new Verdict.Move(1, rejection.queue()))
                .orElseGet(() -> policy.afterFailure(new PoisonPolicy.Failure(failure.deliveryCount(), suspect.hint(),
                        mode.triesOtherMessages() && states.of(suspect.message()).own(), failedFor,
                        suspect.fault().brokenInARow()), evidence));
        // A wrapped adapter has recorded a rejection before the rollback, and may have moved the message since.
        if (verdict instanceof Verdict.Move move && (canFetch() || failure.rejection().isEmpty())) {
            record.scheduleMove(failure.key(), canFetch() ? suspect.providerCount() : ownNumber, move);
        }
        return new Outcome(DeliveryOutcome.ROLLED_BACK, Optional.of(failure), policy.blame(suspect.hint(), evidence),
                verdict);
    }
}
