// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.platform.recovery.AwaitedResource;
import io.github.backstop.port.failure.CauseLine;
import io.github.backstop.port.failure.CommitFailure;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailedMessage;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.MqReason;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.ConnectProblem;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.Limits;
import io.github.backstop.port.status.ReasonTexts.Caller;
import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.port.status.StatusDetails.Trait;
import io.github.backstop.port.status.SuspectMessage;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.MessageStates;
import io.github.backstop.runtime.retry.Retry;
import io.github.backstop.runtime.retry.Suspect;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Collects a port's {@link StatusDetails}. Use it under the port's lock.
 *
 * @param shown the state that operators see
 */
record DetailsReading(GuardedState guarded, Consumer consumer, PortState shown) {

    private static final Set<StoppedBy> CONSUMERS_STOPS =
            EnumSet.of(StoppedBy.NO_PLACE_FOR_MESSAGE, StoppedBy.CONSUMER_FAILED, StoppedBy.CONFIGURATION);
    private static final Fault FAILED_COMMIT = new Fault("the bean returned, but the commit failed",
            "look in the server's log for what failed, and check that the disk of its transaction log has room");

    /**
     * @param failing the largest group of the messages that keep failing while the port is started
     * @param chain   the cause in the port's status
     * @param problem what hinders its deliveries
     */
    StatusDetails of(Condition condition, List<Retry> failing, String chain, List<AwaitedResource> waits,
            Sentence problem) {
        FailureCause cause = cause(failing);
        Fault fault = isDisconnected(condition) ? connectionFault() : recoveryRemedy(waits);
        return new StatusDetails(traits(condition), fault,
                failure(condition, cause), guarded.refusedMove, limits(), exception(chain, cause),
                cause.isKnown() ? cause.outline() : shown.sentence().followedBy(problem).outline(), suspect());
    }

    private SuspectMessage suspect() {
        Suspect latest = latestInPause().orElse(null);
        if (latest == null || latest.fault().poisonEntry().isEmpty()) {
            return SuspectMessage.NONE;
        }
        Set<String> entries = new TreeSet<>(guarded.settings().poisonExceptions());
        entries.add(latest.fault().poisonEntry());
        return new SuspectMessage(latest.message().id(), String.join(",", entries));
    }

    private PortOutages outages() {
        return consumer.outages;
    }

    private String exception(String chain, FailureCause cause) {
        Activation current = consumer.current();
        if (current != null && !current.unavailableBeans.isEmpty()) {
            return current.unavailableBy;
        }
        return chain.isEmpty() ? "" : CauseLine.exceptionClass(chain, cause.chain());
    }

    private Set<Trait> traits(Condition condition) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (outages().mode().isOrdered()) {
            traits.add(Trait.ORDERED);
        }
        if (hasOutageCause(condition) && !outages().recent.isOverruled()) {
            traits.add(Trait.OUTAGE_CAUSE);
        }
        if (guarded.settings().recoveryRetries() == Integer.MAX_VALUE) {
            traits.add(Trait.UNLIMITED_RECONNECTION);
        }
        if (guarded.deliveries.running().anyMatch(delivery -> delivery.hung)) {
            traits.add(Trait.HUNG_DELIVERY);
        }
        if (guarded.deliveries.running().anyMatch(delivery -> delivery.hung && delivery.outcome != null)) {
            traits.add(Trait.HUNG_ROLLED_BACK);
        }
        if (condition == Condition.RETRYING && !outages().recent.isOverruled()) {
            if (outages().mode().triesOtherMessages()) {
                traits.add(Trait.TRIES_NEXT);
            }
            if (outages().recent.haveSeveralFailed()) {
                traits.add(Trait.SEVERAL_FAILED);
            }
        }
        if (guarded.stoppingMessage.isGone(shown)) {
            traits.add(Trait.MESSAGE_GONE);
        } else if (guarded.stoppingMessage.isOutOfReach(shown)) {
            traits.add(Trait.MESSAGE_OUT_OF_REACH);
        }
        if (outages().mode().queue().isPresent() && backoutQueue().isEmpty()) {
            traits.add(Trait.NO_BACKOUT_QUEUE);
        }
        return traits;
    }

    private Limits limits() {
        PortMode mode = outages().mode();
        return new Limits(backoutQueue(), mode.isTimed() ? mode.retryFor().toSeconds() : -1,
                mode.retries().deliveriesBeforeStop().orElse(-1), guarded.settings().recoveryRetries(),
                guarded.settings().drainTimeout().toSeconds());
    }

    private String backoutQueue() {
        return RequeueRule.of(guarded.settings(), outages().mode().clientsRule()).backoutQueue();
    }

    /** It has no problem, which consoles would take for a lost connection. A stop has a remedy of its own. */
    private Fault recoveryRemedy(List<AwaitedResource> waits) {
        if (waits.isEmpty() || shown.kind() != PortState.Kind.STARTED) {
            return Fault.NONE;
        }
        // Recovery has one thread, which waits for one thing at a time.
        return new Fault("", waits.get(0).summary()).then(waits.get(0).remedy());
    }

    private Fault connectionFault() {
        if (guarded.connectionFailure instanceof ConnectProblem problem) {
            return problem.fault();
        }
        return guarded.reasons.explain("cannot read its queue: ", Caller.PORT,
                MqReason.of(guarded.connectionFailure));
    }

    /** IBM's client reports only the dead-letter queue's answer, and after a start it tries the move alone. */
    private Fault refusal() {
        Fault refused = guarded.refusedMove;
        if (guarded.refusalIsCurrent) {
            return refused;
        }
        return refused.saying("before the latest start, " + refused.problem())
                .then("if that is done, check that queue's other limits and authorities");
    }

    private FailureCause cause(List<Retry> failing) {
        // The port keeps only the latest failures, so it is asked for the group's last.
        Optional<FailedDelivery> failed = failing.isEmpty() ? guarded.failureBehindState
                : failing.stream().max(Comparator.comparingLong(Retry::lastMillis)).map(Retry::message)
                        .flatMap(key -> guarded.deliveries.failed(key.id(), key.fingerprint()))
                        .map(FailedMessage::last);
        return failed.map(FailedDelivery::cause).orElse(FailureCause.NONE);
    }

    private Fault failure(Condition condition, FailureCause cause) {
        if (shown.stoppedBy() == StoppedBy.NO_PLACE_FOR_MESSAGE && guarded.refusedMove.isKnown()) {
            return refusal();
        }
        if (CONSUMERS_STOPS.contains(shown.stoppedBy())) {
            return guarded.stopFault;
        }
        if (CommitFailure.PREPARE_REFUSED.is(cause) && !CommitFailure.isFromResource(cause)
                && !hasOutageCause(condition)) {
            return FAILED_COMMIT;
        }
        return guarded.reasons.explain("the bean's call to MQ failed: ", Caller.BEAN, cause.chain().mqReason());
    }

    private boolean isDisconnected(Condition condition) {
        if (guarded.state() instanceof PortState.Recovering recovering) {
            return recovering.attempt() > 0 || !outages().attemptProblem().isEmpty();
        }
        return condition == Condition.STOPPED && guarded.state().stoppedBy() == StoppedBy.RECOVERY_EXHAUSTED;
    }

    /** The latest failure counts, because an outage can begin or end while a message waits. */
    private boolean hasOutageCause(Condition condition) {
        MessageStates states = outages().record().states();
        if (condition == Condition.FAILING) {
            List<Retry> failedHere = states.waiting().stream().filter(retry -> retry.tries() > 0).toList();
            return !failedHere.isEmpty() && failedHere.stream().allMatch(retry -> retry.last().known());
        }
        return latestInPause().filter(Suspect::known).isPresent();
    }

    private Optional<Suspect> latestInPause() {
        return outages().pause().map(pause -> pause.failed.getOrDefault(MessageKey.of(pause.last), pause.suspect));
    }
}
