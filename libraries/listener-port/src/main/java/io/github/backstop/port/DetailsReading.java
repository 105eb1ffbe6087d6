// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.internal.poison.MessageKey;
import io.github.backstop.port.internal.poison.MessageStates;
import io.github.backstop.port.internal.poison.Retry;
import io.github.backstop.port.internal.poison.Suspect;
import io.github.backstop.port.internal.status.Condition;
import io.github.backstop.port.internal.status.ConnectProblem;
import io.github.backstop.port.internal.status.Fault;
import io.github.backstop.port.internal.status.StatusDetails;
import io.github.backstop.port.internal.status.StatusDetails.Trait;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Collects a port's {@link StatusDetails}. Use it under the port's lock. */
record DetailsReading(GuardedState guarded, PortOutages outages) {

    StatusDetails of(Condition condition) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (outages.mode().isOrdered()) {
            traits.add(Trait.ORDERED);
        }
        if (hasOutageCause(condition) && !outages.recent.isOverruled()) {
            traits.add(Trait.OUTAGE_CAUSE);
        }
        if (guarded.settings().recoveryRetries() == Integer.MAX_VALUE) {
            traits.add(Trait.UNLIMITED_RECONNECTION);
        }
        if (guarded.deliveries.running().anyMatch(delivery -> delivery.hung)) {
            traits.add(Trait.HUNG_DELIVERY);
        }
        return new StatusDetails(traits, isDisconnected(condition)
                && guarded.connectionFailure instanceof ConnectProblem problem ? problem.fault() : Fault.NONE);
    }

    private boolean isDisconnected(Condition condition) {
        if (guarded.state() instanceof PortState.Recovering recovering) {
            return recovering.attempt() > 0 || !outages.attemptProblem().isEmpty();
        }
        return condition == Condition.STOPPED && guarded.state().stoppedBy() == StoppedBy.RECOVERY_EXHAUSTED;
    }

    /** The latest failure counts, because an outage can begin or end while a message waits. */
    private boolean hasOutageCause(Condition condition) {
        MessageStates states = outages.record().states();
        if (condition == Condition.FAILING) {
            List<Retry> failedHere = states.waiting().stream().filter(retry -> retry.tries() > 0).toList();
            return !failedHere.isEmpty() && failedHere.stream().allMatch(retry -> retry.last().known());
        }
        return outages.pause().map(pause -> pause.failed.getOrDefault(MessageKey.of(pause.last), pause.suspect))
                .filter(Suspect::known).isPresent();
    }
}
