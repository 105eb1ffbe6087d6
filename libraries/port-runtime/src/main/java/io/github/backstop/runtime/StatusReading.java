// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Scope;
import io.github.backstop.port.status.PortStatus.State;
import io.github.backstop.port.status.PortStatus.Stopper;
import io.github.backstop.port.status.PortStatus.Wait;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Collects the facts behind a port's condition. Use it under the port's lock, so that they agree. */
record StatusReading(PortHealth health, GuardedState guarded, Consumer consumer) {

    /** @param startedCause of the messages that keep failing while the port is started, or of its stall; or empty */
    PortStatus of(Condition condition, boolean awaitsRecovery, String startedCause) {
        PortState state = health.state();
        Stopper by = state.stoppedBy() == null ? Stopper.NOBODY : Stopper.valueOf(state.stoppedBy().name());
        Scope scope = guarded.isFleetStop(state) ? Scope.FLEET : by == Stopper.NOBODY ? Scope.NONE : Scope.SERVER;
        Set<Wait> waits = EnumSet.noneOf(Wait.class);
        waitIn(condition).ifPresent(waits::add);
        if (state instanceof PortState.Recovering recovering && recovering.attempt() > 0
                && guarded.foundSubscriptionInUse()) {
            waits.add(Wait.SUBSCRIPTION);
        }
        if (awaitsRecovery) {
            waits.add(Wait.RECOVERY);
        }
        return new PortStatus(condition, State.valueOf(state.kind().name()), by, scope, waits,
                state instanceof PortState.Started ? startedCause : cause(state));
    }

    private Optional<Wait> waitIn(Condition condition) {
        return Optional.ofNullable(switch (condition) {
            case STOPPED -> consumer.isStarting() ? Wait.RESTART : Wait.START;
            case STOPPING -> Wait.DELIVERIES;
            case STARTING -> Wait.CONNECTION;
            case RECOVERING -> consumer.outages.isPaused() ? Wait.OUTAGE_CHECK : Wait.CONNECTION;
            case PAUSED -> Wait.OUTAGE;
            case RETRYING -> Wait.FAILED_MESSAGE;
            case STALLED -> health.stalledBy().equals(Wait.BEAN.name()) ? Wait.BEAN : Wait.BROKER;
            default -> health.isStandby() ? Wait.EXCLUSIVE_QUEUE : null;
        });
    }

    private String cause(PortState state) {
        boolean disconnected = state instanceof PortState.Recovering recovering ? recovering.attempt() > 0
                : state.stoppedBy() == StoppedBy.RECOVERY_EXHAUSTED;
        return guarded.failureBehindState.filter(failure -> !disconnected).map(failure -> failure.cause().line())
                .orElse(state.sentence().quote());
    }
}
