// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.port.status.PortStatus;
import java.util.Comparator;

/**
 * The one ranking, of ports and of a port's servers. The worst comes first.
 *
 * @param warns whether something needs attention that the condition does not show, such as failed messages
 */
public record Rank(PortStatus status, boolean warns) implements Comparable<Rank> {

    private enum Urgency { NEEDS_OPERATOR, NOT_DELIVERING, TROUBLED, STOPPED_ON_PURPOSE, HEALTHY }

    public static Rank of(PortCondition condition) {
        return new Rank(condition.status(), false);
    }

    private Urgency urgency() {
        return switch (status.condition()) {
            case MISSING, REFUSED, STALLED -> Urgency.NEEDS_OPERATOR;
            case STOPPED -> status.stoppedBy().isWanted() ? unlessItWarns(Urgency.STOPPED_ON_PURPOSE)
                    : Urgency.NEEDS_OPERATOR;
            case HALF_OPEN, PAUSED, RECOVERING, RETRYING, STARTING, STOPPING -> Urgency.NOT_DELIVERING;
            case NOT_FLOWING, PROBLEM, FAILING -> Urgency.TROUBLED;
            case STARTED, STANDBY -> unlessItWarns(Urgency.HEALTHY);
        };
    }

    private Urgency unlessItWarns(Urgency quiet) {
        return warns ? Urgency.TROUBLED : quiet;
    }

    @Override
    public int compareTo(Rank other) {
        return Comparator.comparing(Rank::urgency).thenComparing(rank -> rank.status.condition()).compare(this, other);
    }
}
