// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.internal.poison.Blame;
import io.github.backstop.port.internal.poison.CauseClassifier;
import io.github.backstop.port.internal.poison.Evidence;
import io.github.backstop.port.internal.poison.FailureRecord;
import io.github.backstop.port.internal.poison.PoisonPolicy;
import io.github.backstop.port.internal.poison.Suspect;
import io.github.backstop.port.internal.poison.Verdict;
import io.github.backstop.port.policy.DeliveryOutcome;
import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.FailureCause;
import io.github.backstop.port.policy.FailuresInARow;
import io.github.backstop.port.policy.RetryPolicy;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import java.util.Optional;

/** What follows from the end of a delivery. Everything here is called under the port's lock. */
record Judgement(GuardedState guarded, Consumer consumer) {

    /** The result is the failure that the port goes on after. */
    Optional<FailedDelivery> of(Delivery delivery, DeliveryOutcome outcome, Throwable thrown) {
        if (delivery.judged) {
            return Optional.empty();
        }
        delivery.judged = true;
        Optional<FailedDelivery> failure = guarded.deliveries.count(delivery, outcome, thrown);
        // A message that is moved at once, or may be good, says nothing about the port.
        boolean excused = failure.isPresent() && decide(delivery, failure.get(), thrown) != Blame.MESSAGE;
        boolean countedInARow = guarded.deliveries.inARow().ended(outcome, excused);
        if (failure.isEmpty() && guarded.deliveries.detection.isOn()) {
            noteEnd(delivery, outcome);
        } else if (outcome == DeliveryOutcome.REFUSED_BY_GATE && delivery.hasReachedBean()) {
            consumer.outages.rolledBackByShutdown(delivery);
        }
        Kind kind = guarded.state().kind();
        if (delivery.probe && kind == Kind.HALF_OPEN && consumer.isProbing()) {
            return judgeProbe(outcome, failure, excused);
        }
        boolean stops = delivery.verdict instanceof Verdict.Stop;
        if (stops && (kind == Kind.STARTED || kind == Kind.RECOVERING)) {
            consumer.stopAtPoison(failure.get());
        } else if (countedInARow) {
            stops |= stopIfTooManyInARow(failure.map(EventText::last).orElse(""), failure);
        }
        return stops ? Optional.empty() : failure;
    }

    /** Gets the verdict on a failure, records what is left to do, and returns whose fault it was. */
    private Blame decide(Delivery delivery, FailedDelivery failure, Throwable thrown) {
        FailureRecord record = guarded.deliveries.record;
        PoisonPolicy policy = consumer.outages.policy();
        boolean detects = policy.detection().isOn();
        Blame cause = cause(delivery, thrown, detects);
        Suspect suspect = Suspect.of(failure, cause, System.nanoTime());
        Evidence evidence = detects ? consumer.outages.evidence(suspect) : Evidence.NONE;
        boolean putBack = policy.detection().choosesMessages() && record.counts().of(suspect.message()).own();
        delivery.verdict = delivery.rejection != null ? new Verdict.Move(1, delivery.rejection.queue())
                : policy.afterFailure(new PoisonPolicy.Failure(failure.deliveryCount(), cause, putBack), evidence);

        // A wrapped adapter has recorded a rejection before the rollback, and may have moved the message since.
        if (delivery.verdict instanceof Verdict.Move move && consumer.choosesMessages()) {
            record.scheduleMove(failure.key(), delivery.providerCount, move);
        } else if (delivery.verdict instanceof Verdict.Move move && delivery.rejection == null) {
            record.scheduleMove(failure.key(), failure.deliveryCount(), move);
        }
        Blame blame = policy.blame(cause, evidence);
        if (detects) {
            consumer.outages.failed(delivery, failure, suspect, cause, blame);
        }
        return blame;
    }

    private Blame cause(Delivery delivery, Throwable thrown, boolean detects) {
        if (delivery.rejection != null) {
            return Blame.POISON;
        }
        CauseClassifier classifier = CauseClassifier.of(guarded.settings());
        return detects || !classifier.poisonExceptions().isEmpty() ? classifier.classify(thrown, delivery.reported)
                : Blame.MESSAGE;
    }

    private void noteEnd(Delivery delivery, DeliveryOutcome outcome) {
        if (!delivery.hasReachedBean()) {
            return;
        }
        if (outcome == DeliveryOutcome.COMMITTED) {
            consumer.outages.succeeded(delivery);
        } else if (outcome == DeliveryOutcome.CONNECTION_BROKEN || outcome == DeliveryOutcome.REFUSED_BY_GATE) {
            consumer.outages.interrupted(delivery);
        }
    }

    /**
     * Stops the port at a message that used up its deliveries unseen by this port, as one does that crashes the server.
     *
     * @return whether the bean must not get the message
     */
    boolean stopsBefore(Delivery delivery, String messageId, int providerCount) {
        PortSettings settings = guarded.settings();
        if (providerCount <= 1 || !settings.stopBeforeDelivery() || consumer.wasStartedOnRequest()
                || providerCount <= RetryPolicy.of(settings).deliveriesBeforeStop().orElse(Long.MAX_VALUE)
                || guarded.deliveries.failed(messageId, delivery.fingerprint()).isPresent()
                || messageId != null && guarded.deliveries.isInFlight(messageId, delivery.fingerprint())) {
            return false;
        }
        if (guarded.state().kind() != Kind.STOPPING) {
            FailedDelivery failure = new FailedDelivery(messageId == null ? "" : messageId, providerCount - 1,
                    new FailureCause("not delivered again", "it failed before this start or on another server, and may "
                            + "have crashed it (stopBeforeDelivery=true)", ""), guarded.now())
                    .withFingerprint(delivery.fingerprint());
            guarded.deliveries.withheld(failure);
            consumer.stopAtPoison(failure);
        }
        return true;
    }

    /** A failure stops the port whatever its limits are; what is neither failure nor success decides nothing. */
    private Optional<FailedDelivery> judgeProbe(DeliveryOutcome outcome, Optional<FailedDelivery> failure,
                                                boolean excused) {
        if (outcome == DeliveryOutcome.COMMITTED) {
            consumer.probeSucceeded();
        } else if (failure.isPresent() && !excused) {
            consumer.beginProbeFailed(failure.get());
            return Optional.empty();
        }
        return failure;
    }

    boolean stopIfTooManyInARow(String last, Optional<FailedDelivery> failure) {
        FailuresInARow inARow = guarded.deliveries.inARow();
        Kind kind = guarded.state().kind();
        if (kind != Kind.STARTED && kind != Kind.RECOVERING
                || !inARow.exceed(guarded.settings().maxSequentialDeliveryFailures())) {
            return false;
        }
        consumer.beginStop(StoppedBy.SEQUENTIAL_FAILURES,
                EventText.inARow(inARow.count(), last, guarded.settings()), failure);
        return true;
    }
}
