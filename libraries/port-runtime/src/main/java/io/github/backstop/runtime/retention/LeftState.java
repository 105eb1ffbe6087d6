// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retention;

import io.github.backstop.port.config.StateRetention;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import java.time.Instant;
import java.util.Optional;

/**
 * How a port was left.
 *
 * @param by      who stopped it; null if it was started
 * @param reason  of the stop, or empty
 * @param byFleet whether an operator stopped it on all servers, so that it ends with the fleet's stop
 * @param message at which it has stopped
 */
public record LeftState(StoppedBy by, Instant since, String reason, boolean byFleet, Message message) {

    /**
     * @param id      empty if the stop names no message, or was saved by 0.14.0 or earlier
     * @param removed whether an operator has taken it from its place since
     */
    public record Message(String id, boolean removed) {
        public static final Message NONE = new Message("", false);
    }

    public LeftState(StoppedBy by, Instant since, String reason, boolean byFleet) {
        this(by, since, reason, byFleet, Message.NONE);
    }

    public LeftState(StoppedBy by, Instant since, String reason) {
        this(by, since, reason, false);
    }

    public LeftState withFleet(boolean stoppedByFleet) {
        return new LeftState(by, since, reason, stoppedByFleet, message);
    }

    public LeftState at(Message stopping) {
        return new LeftState(by, since, reason, byFleet, stopping);
    }

    /** Returns this stop without the exception or the bean's reason that it quotes. */
    public LeftState withoutQuote() {
        return isStarted() ? this : new LeftState(by, since, by.savedReason(reason).plain(), byFleet, message);
    }

    public boolean isStarted() {
        return by == null;
    }

    /** For a port that is put back as it was at once: whoever stopped it; a port that recovers is a started one. */
    public static LeftState of(PortState state) {
        String reason = state instanceof PortState.Stopped stopped ? stopped.cause() : state.reason();
        return new LeftState(state.stoppedBy(), state.since(), state.stoppedBy() == null ? "" : reason, false,
                new Message(state.stoppedBy() == null ? "" : state.sentence().messageId(), false));
    }

    /** What the state means for later starts; empty if it changes nothing. */
    public static Optional<LeftState> of(PortState state, StateRetention retention) {
        return switch (state.kind()) {
            case STARTED -> retention == StateRetention.NONE ? Optional.empty() : Optional.of(of(state));
            case STOPPING, STOPPED -> isKept(state.stoppedBy(), retention) ? Optional.of(of(state)) : Optional.empty();
            case RECOVERING, HALF_OPEN -> Optional.empty();
        };
    }

    private static boolean isKept(StoppedBy by, StateRetention retention) {
        if (by == null) {
            return false;
        }
        return switch (by) {
            case OPERATOR, BEAN -> retention != StateRetention.NONE;
            // the end of an application is no stop, and the others are looked at anew at each start
            case CLOSED, INITIAL_STATE, CONFIGURATION, MEMBER -> false;
            default -> retention == StateRetention.ALL;
        };
    }

    /** Compares all but the time. */
    public boolean meansTheSameAs(LeftState other) {
        return other != null && by == other.by && reason.equals(other.reason) && byFleet == other.byFleet
                && message.equals(other.message);
    }
}
