// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus.Wait;
import java.time.Duration;
import java.time.Instant;

/**
 * Follows a port's {@link Doubt} on this server from one sample to the next.
 *
 * @param since from when on the port has run without a failed delivery
 */
record DoubtClock(Doubt doubt, long committed, long rolledBack, Instant since) {
    /** A repaired server may get no message to prove it with. */
    private static final Duration LAPSES_AFTER = Duration.ofMinutes(15);

    static DoubtClock first(Instant now) {
        return new DoubtClock(Doubt.OPEN, 0, 0, now);
    }

    static boolean isPausedForFailures(PortView port) {
        Condition condition = port.condition();
        return condition == Condition.PAUSED || condition == Condition.RETRYING
                || port.status().awaits(Wait.OUTAGE_CHECK);
    }

    DoubtClock next(PortView port, Instant now) {
        boolean redeployed = port.committed() < committed || port.rolledBack() < rolledBack;
        if (redeployed) {
            return first(now).next(port, now);
        }
        boolean failed = port.rolledBack() > rolledBack;
        Instant from = failed || !port.status().isStarted() ? now : since;
        return new DoubtClock(judge(port, failed, Duration.between(from, now)), port.committed(), port.rolledBack(),
                from);
    }

    private Doubt judge(PortView port, boolean failed, Duration withoutFailure) {
        boolean succeeded = port.committed() > committed;
        if (isPausedForFailures(port)) {
            // A sample can fall between a commit and the end of the pause that follows from it.
            return succeeded && !failed ? Doubt.NONE : Doubt.OPEN;
        }
        if (succeeded || doubt == Doubt.NONE) {
            return Doubt.NONE;
        }
        boolean takesNothing = port.condition() == Condition.STOPPED || port.status().awaits(Wait.EXCLUSIVE_QUEUE);
        if (takesNothing || withoutFailure.compareTo(LAPSES_AFTER) >= 0) {
            return Doubt.LAPSED;
        }
        return failed ? Doubt.OPEN : doubt;
    }
}
