// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.port.verdict.FailuresInARow;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.CauseClassifier;
import io.github.backstop.runtime.retry.CrashNotes;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageFault;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Outcome;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import io.github.backstop.runtime.strategy.FailureStrategy;
import io.github.backstop.runtime.strategy.PausingStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells the port's {@link FailureStrategy} of each delivery that has ended, and begins the pause or the stop that
 * follows. It also keeps a message from the bean if an earlier delivery calls for that. Everything here is called
 * under the port's lock.
 */
record Judgement(GuardedState guarded, Consumer consumer, PortOutages outages, FailureRecord record) {
    private static final FailureCause CONNECTION_LOST = new FailureCause("connection lost",
            "the bean is still running in a delivery of this message that can no longer commit", "");

    Judgement(GuardedState guarded, Consumer consumer) {
        this(guarded, consumer, consumer.outages, guarded.deliveries.record);
    }

    /** Gives the delivery its {@link Outcome}. The result is the failure that the port goes on after. */
    Optional<FailedDelivery> of(Delivery delivery, DeliveryOutcome end, Throwable thrown) {
        if (delivery.outcome != null) {
            return Optional.empty();
        }
        noteLifetime(delivery);
        Optional<FailedDelivery> failure = guarded.deliveries.count(delivery, end, thrown);
        Outcome outcome = failure.isPresent() ? failed(delivery, failure.get(), thrown) : Outcome.of(end);
        delivery.outcome = outcome;
        if (failure.isPresent() && !outcome.isExcused() && !delivery.acknowledged) {
            guarded.deliveries.counts.threshold.failed(delivery.providerCount);
        }
        boolean countedInARow = guarded.deliveries.inARow().ended(end, outcome.isExcused());
        if (failure.isEmpty()) {
            ended(delivery, end);
        }
        Kind kind = guarded.state().kind();
        if (delivery.probe && kind == Kind.HALF_OPEN && consumer.isProbing()) {
            return judgeProbe(outcome);
        }
        boolean stops = outcome.verdict() instanceof Verdict.Stop;
        if (stops && (kind == Kind.STARTED || kind == Kind.RECOVERING)) {
            consumer.stopAtPoison(failure.get());
        } else if (countedInARow) {
            stops |= stopIfTooManyInARow(failure.map(EventText::last).orElse(Sentence.of("")), failure);
        }
        return stops ? Optional.empty() : failure;
    }

    /** A message that passes has waited for a part of its lifetime, so its trial notes that instead. */
    private void noteLifetime(Delivery delivery) {
        if (delivery.expiration > 0 && delivery.providerCount <= 1 && record.mode().isOrdered()
                && !(outages.isPaused() && consumer.canFetch()) && delivery.activation.selection == null) {
            record.lifetimes().add(Duration.between(guarded.now(), Instant.ofEpochMilli(delivery.expiration))
                    .plusMillis(delivery.age(guarded.millis())), guarded.millis());
        }
    }

    private Outcome failed(Delivery delivery, FailedDelivery failure, Throwable thrown) {
        FailureStrategy strategy = guarded.deliveries.strategy;
        Blame hint = delivery.rejection != null ? Blame.POISON : strategy.hint(thrown, delivery.reported);
        Suspect suspect = Suspect.of(failure, hint, delivery.providerCount, guarded.deliveries.serial());
        if (record.mode().isTimed()) {
            suspect = suspect.in(Cause.of(failure.cause().shownFor(delivery.portName()).chain(),
                    delivery.beanClass(guarded.identity)));
        }
        if (hint == Blame.MESSAGE) {
            suspect = suspect.with(MessageFault.after(record.states().of(suspect.message()),
                    CauseClassifier.poisonEntry(thrown, delivery.reported), delivery.brokenBody));
        }
        Outcome outcome = strategy.failed(new FailureStrategy.Failed(failure, suspect,
                delivery.age(guarded.millis()), outages.pause().map(pause -> pause.suspect),
                guarded.deliveries.running().anyMatch(other -> other != delivery && other.outcome == null)));
        if (strategy instanceof PausingStrategy pausing) {
            follow(pausing, delivery, outcome, suspect);
        }
        return outcome;
    }

    private void follow(PausingStrategy strategy, Delivery delivery, Outcome outcome, Suspect suspect) {
        FailedDelivery failure = outcome.failure().orElseThrow();
        long took = delivery.age(guarded.millis());
        if (outages.isPaused()) {
            failedInPause(strategy, delivery, outcome, suspect);
        } else if (outcome.verdict() instanceof Verdict.Pause pause) {
            List<Suspect> excused = strategy.outageBegins(suspect);
            outages.begin(failure, suspect, pause.suspected(), took);
            excused.forEach(one -> excuse(strategy, one));
        } else if (outcome.verdict() instanceof Verdict.Wait && record.mode().isOrdered()) {
            outages.begin(failure, suspect, false, took);
        }
    }

    private void failedInPause(PausingStrategy strategy, Delivery delivery, Outcome outcome, Suspect suspect) {
        if (strategy.isOwnFault(outcome)) {
            outages.tell(delivery, Trial::failedByItself);
        } else if (!(outcome.verdict() instanceof Verdict.Stop)) {
            Pause pause = outages.pause().orElseThrow();
            if (pause.passing.isEmpty()) { // operators must see what holds up the port
                pause.last = outcome.failure().orElseThrow();
            } else if (suspect.known() && isFirstFailure(suspect)) {
                pause.passedIntoOutage++;
            }
            if (delivery.activation.selection != null) { // no trial would precede its move, so an outage could cause it
                record.holdClock(suspect.message().id());
            }
            excuse(strategy, suspect);
            outages.tell(delivery, trial -> trial.failed(suspect));
        }
    }

    /** Another provider may count the deliveries of a message that it has only fetched ahead. */
    private boolean isFirstFailure(Suspect suspect) {
        return (consumer.canFetch() ? suspect.providerCount() : record.states().tries(suspect.message().id())) <= 1;
    }

    private void excuse(PausingStrategy strategy, Suspect suspect) {
        strategy.excuse(suspect);
        outages.pause().ifPresent(pause -> pause.add(suspect));
    }

    /** The delivery has ended without a failure that counts. */
    private void ended(Delivery delivery, DeliveryOutcome end) {
        FailureStrategy strategy = guarded.deliveries.strategy;
        if (!delivery.hasReachedBean()) {
            return;
        } else if (end == DeliveryOutcome.COMMITTED && strategy instanceof PausingStrategy pausing) {
            succeeded(pausing, delivery);
        } else if (end == DeliveryOutcome.COMMITTED && record.states().hasId(delivery.messageId)) {
            strategy.forget(delivery.key()); // it has failed in another mode
        } else if ((end == DeliveryOutcome.CONNECTION_BROKEN && !delivery.keptInCount)
                || end == DeliveryOutcome.REFUSED_BY_GATE) {
            strategy.interrupted(delivery.key(), end, delivery.providerCount, delivery.deliveryCount);
        }
    }

    private void succeeded(PausingStrategy strategy, Delivery delivery) {
        boolean known = record.states().hasId(delivery.messageId);
        if (delivery.providerCount > 1 || (known && delivery.wasPutBack(delivery.messageId))) {
            record.retrySucceeded();
        }
        if (known) {
            strategy.forget(delivery.key());
        } else if (delivery.providerCount > 1) {
            record.waits().forget(delivery.key());
        }
        boolean inRun = outages.recent.isInRun();
        // Behind a wrapped adapter, a message with an outage's cause stays, even if requests succeed as they pass it.
        outages.recent.succeeded(delivery.activation.selection == null ? delivery.serial : 0);
        if (inRun) {
            consumer.restoreSessions();
        }
        outages.succeeded(delivery);
    }

    /**
     * Returns whether the bean must not get the message, because it still has it in a delivery whose transaction has
     * timed out or whose connection is lost. That counts towards no limit, and for the message's clock only once that
     * delivery has timed out or hangs: a slow one may be good.
     */
    boolean isStillInBean(Delivery delivery, String messageId, int providerCount) {
        Delivery earlier = guarded.deliveries.stillRunning(messageId, providerCount, delivery);
        if (earlier == null) {
            return isEarlyRetry(delivery, messageId, providerCount);
        }
        boolean timedOut = earlier.outcome != null;
        FailedDelivery again = new FailedDelivery(messageId, earlier.deliveryCount - (timedOut ? 0 : 1),
                timedOut ? earlier.outcome.failure().orElseThrow().cause() : CONNECTION_LOST, guarded.now())
                .withFingerprint(earlier.fingerprint());
        delivery.providerCount = providerCount;
        if (!timedOut && !earlier.hung) {
            record.holdClock(messageId);
        }
        Verdict verdict = failed(delivery, again, null).verdict();
        if (verdict instanceof Verdict.Move) {
            if (!timedOut) {
                record.failed(again); // gives the move its cause
            }
            record.states().hurry(messageId);
        } else if (verdict instanceof Verdict.Stop && guarded.state().kind() != PortState.Kind.STOPPING) {
            consumer.stopAtPoison(again);
        }
        return true;
    }

    /** A rollback precedes its verdict, so an idle session can get the message before the port has begun to wait. */
    private boolean isEarlyRetry(Delivery delivery, String messageId, int providerCount) {
        if (providerCount <= 1 || messageId == null || !record.mode().isOrdered() || delivery.activation.isTrial()) {
            return false;
        }
        if (consumer.canFetch()
                && record.pendingMove(delivery.fingerprint().key(messageId), providerCount).isPresent()) {
            return true; // the verdict came after the adapter had asked whether a move is due
        }
        return outages.isPaused() || guarded.deliveries.running().anyMatch(other -> other.outcome == null
                && other.activation == delivery.activation && other.providerCount < providerCount
                && messageId.equals(other.messageId) && other.traits.equals(delivery.traits));
    }

    /**
     * Keeps a message that may have killed the JVM from the bean. Without a turn it waits as after a failure.
     *
     * @param decision not {@link CrashNotes.Decision#DELIVER}
     */
    void withhold(MessageKey message, int providerCount, CrashNotes.Decision decision) {
        FailedDelivery failure = new FailedDelivery(message.id(), providerCount - 1, new FailureCause(
                "the server crashed", "the JVM ended while the bean had this message", ""), guarded.now())
                .withFingerprint(message.fingerprint());
        Suspect suspect = Suspect.of(failure, Blame.UNKNOWN, providerCount, guarded.deliveries.serial());
        if (decision == CrashNotes.Decision.MOVE) {
            record.failed(failure);
            record.states().record(message, count -> count.failed(1, providerCount).recounted(1));
            record.moveNext(message, Verdict.Move.because("the server has crashed in several of its deliveries"));
            guarded.deliveries.withheld(failure);
        } else if (record.mode().isOrdered() && !outages.isPaused()) {
            outages.begin(failure, suspect, false, 0);
        } else if (outages.isPaused() && consumer.current() != null) {
            outages.giveUpAttempt();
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
                || providerCount <= record.mode().retries().deliveriesBeforeStop().orElse(Long.MAX_VALUE)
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
    private Optional<FailedDelivery> judgeProbe(Outcome outcome) {
        if (outcome.end() == DeliveryOutcome.COMMITTED) {
            consumer.halfOpen.probeSucceeded();
        } else if (outcome.failure().isPresent() && !outcome.isExcused()
                && !(outcome.verdict() instanceof Verdict.Wait)) {
            consumer.halfOpen.probeFailed(outcome.failure().get());
            return Optional.empty();
        }
        return outcome.failure();
    }

    boolean stopIfTooManyInARow(Sentence last, Optional<FailedDelivery> failure) {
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
