// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.internal.cause.Cause;
import io.github.backstop.port.internal.poison.Blame;
import io.github.backstop.port.internal.poison.CrashNotes;
import io.github.backstop.port.internal.poison.FailureRecord;
import io.github.backstop.port.internal.poison.MessageKey;
import io.github.backstop.port.internal.poison.Outcome;
import io.github.backstop.port.internal.poison.PoisonPolicy;
import io.github.backstop.port.internal.poison.Suspect;
import io.github.backstop.port.internal.poison.Trial;
import io.github.backstop.port.internal.poison.Verdict;
import io.github.backstop.port.internal.strategy.FailureStrategy;
import io.github.backstop.port.internal.strategy.PausingStrategy;
import io.github.backstop.port.policy.DeliveryOutcome;
import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.FailureCause;
import io.github.backstop.port.state.PortState;
import java.util.List;

/**
 * Tells the port's {@link FailureStrategy} of each delivery that has ended, and begins or continues the pause that
 * follows from it. Everything here is called under the port's lock.
 */
record Verdicts(GuardedState guarded, Consumer consumer, PortOutages outages, FailureRecord record) {

    private static final FailureCause CONNECTION_LOST = new FailureCause("connection lost",
            "the bean is still running in a delivery of this message that can no longer commit", "");

    Verdicts(GuardedState guarded, Consumer consumer) {
        this(guarded, consumer, consumer.outages, guarded.deliveries.record);
    }

    Outcome failed(Delivery delivery, FailedDelivery failure, Throwable thrown) {
        FailureStrategy strategy = guarded.deliveries.strategy;
        Blame hint = delivery.rejection != null ? Blame.POISON : strategy.hint(thrown, delivery.reported);
        Suspect suspect = Suspect.of(failure, hint, delivery.providerCount, guarded.deliveries.serial());
        if (record.policy().isTimed()) {
            suspect = suspect.in(Cause.of(failure.cause().shownFor(delivery.portName()).chain(),
                    delivery.beanClass(guarded.identity)));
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
        } else if (outcome.verdict() instanceof Verdict.Wait && strategy.isOrdered()) {
            outages.begin(failure, suspect, false, took);
        }
    }

    private void failedInPause(PausingStrategy strategy, Delivery delivery, Outcome outcome, Suspect suspect) {
        if (strategy.isOwnFault(outcome)) {
            outages.tell(delivery, Trial::failedByItself);
        } else if (!(outcome.verdict() instanceof Verdict.Stop)) {
            outages.pause().orElseThrow().last = outcome.failure().orElseThrow();
            excuse(strategy, suspect);
            outages.tell(delivery, trial -> trial.failed(suspect));
        }
    }

    private void excuse(PausingStrategy strategy, Suspect suspect) {
        strategy.excuse(suspect);
        outages.pause().ifPresent(pause -> pause.add(suspect));
    }

    /** The delivery has ended without a failure that counts. */
    void ended(Delivery delivery, DeliveryOutcome end) {
        FailureStrategy strategy = guarded.deliveries.strategy;
        if (!delivery.hasReachedBean()) {
            return;
        } else if (end == DeliveryOutcome.COMMITTED && strategy instanceof PausingStrategy pausing) {
            succeeded(pausing, delivery);
        } else if (end == DeliveryOutcome.CONNECTION_BROKEN || end == DeliveryOutcome.REFUSED_BY_GATE) {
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
        }
        boolean inRun = outages.recent.isInRun();
        outages.recent.succeeded(delivery.serial);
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
            return false;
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
        } else if (record.policy().mode() == PoisonPolicy.Mode.ORDERED && !outages.isPaused()) {
            outages.begin(failure, suspect, false, 0);
        } else if (outages.isPaused() && consumer.current() != null) {
            consumer.current().trials.forEach(trial -> trial.giveUp(Trial.Result.STILL_FAILING));
        }
    }
}
