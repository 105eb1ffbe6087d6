// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.port.status.Condition;
import java.time.Duration;
import java.time.Instant;

/**
 * From when on waiting messages count towards a port's stall. The time before its start does not count.
 *
 * @param since when the port was first seen in this phase
 */
record StallClock(Phase phase, Instant since, Instant countsFrom) {
    /** No other alert reports a start that never ends. */
    private static final Duration LONGEST_START = Duration.ofMinutes(5);

    enum Phase { STOPPED, STARTING, PAUSED, RUNNING }

    static StallClock first(Instant now) {
        return new StallClock(Phase.STOPPED, now, now);
    }

    StallClock next(Condition condition, Duration quiet, Instant now) {
        Phase next = phaseOf(condition);
        if (next == phase) {
            return this;
        }
        if (next == Phase.STARTING) {
            return new StallClock(next, now, now.plus(LONGEST_START));
        }
        // A short pause has no alert of its own, so a series of them must not hide a stall.
        boolean afterShortPause = phase == Phase.PAUSED && now.isBefore(since.plus(quiet));
        boolean hasStarted = phase == Phase.STARTING || (next == Phase.RUNNING && !afterShortPause);
        return new StallClock(next, now, hasStarted ? now : countsFrom);
    }

    boolean counts(Instant poll) {
        return poll.isAfter(countsFrom);
    }

    private static Phase phaseOf(Condition condition) {
        return switch (condition) {
            case STOPPED, STOPPING -> Phase.STOPPED;
            case STARTING -> Phase.STARTING;
            default -> condition.awaitsAttempt() ? Phase.PAUSED : Phase.RUNNING;
        };
    }
}
