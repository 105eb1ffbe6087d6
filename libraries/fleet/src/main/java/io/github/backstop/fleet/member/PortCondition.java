// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.privacy.ViewerLimit;
import io.github.backstop.fleet.ports.PortStory;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.port.failure.CauseLine;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Scope;
import io.github.backstop.port.status.PortStatus.State;
import io.github.backstop.port.status.PortStatus.Stopper;
import io.github.backstop.port.status.PortStatus.Wait;
import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.port.status.StatusDetails.Trait;
import java.util.HashSet;
import java.util.Set;

/**
 * A port's status on a server, with how a console shows it.
 *
 * @param tone chooses the colour
 */
public record PortCondition(PortStatus status, StatusDetails details, String tone, boolean mayStart, boolean mayStop) {

    /** @param stall why its messages do not flow; usually empty */
    public static PortCondition of(PortView port, String stall) {
        Condition kind = port.conditionWith(stall);
        boolean warns = port.condition().delivers() ? !kind.isHealthy()
                : kind == Condition.STOPPED && port.status().stoppedBy().isWanted() && !stall.isEmpty();
        return new PortCondition(port.status().with(kind), port.details(), warns ? "warn" : PortStory.look(port),
                port.mayStart(), port.mayStop());
    }

    /** Returns the condition of a port that no server has. */
    static PortCondition missing(boolean refused) {
        return new PortCondition(new PortStatus(refused ? Condition.REFUSED : Condition.MISSING, State.MISSING,
                Stopper.NOBODY, Scope.NONE, Set.of(), ""), StatusDetails.NONE, "stopped", false, false);
    }

    /** Leaves out what may differ between servers that are counted together. */
    public PortCondition withoutDetails() {
        return with(Scope.NONE, Set.of(), "", StatusDetails.NONE);
    }

    /** Adds what another of those servers waits for. */
    PortCondition plus(PortCondition other) {
        Set<Wait> waits = new HashSet<>(status.waitsFor());
        waits.addAll(other.status.waitsFor());
        return with(status.scope(), waits, status.cause(), details.plus(other.details));
    }

    PortCondition with(Trait trait) {
        return new PortCondition(status, details.with(trait), tone, mayStart, mayStop);
    }

    private PortCondition with(Scope scope, Set<Wait> waits, String cause, StatusDetails kept) {
        return new PortCondition(new PortStatus(kind(), status.state(), status.stoppedBy(), scope, waits, cause), kept,
                tone, mayStart, mayStop);
    }

    /** Returns who stopped it, or an empty string. */
    public String summary() {
        return kind() == Condition.STARTING ? "" : PortStory.stoppedBy(status.stoppedBy());
    }

    /** Returns the class, the codes and the frame of the cause, which anybody may see; or an empty string. */
    public String outline() {
        // A row of an earlier release has none, and a port knows none of a stop before its restart.
        return details.outline().isEmpty() ? ViewerLimit.classesAndFrames(CauseLine.of(status.cause()))
                : details.outline();
    }

    public Condition kind() {
        return status.condition();
    }

    /** For output. Decide by {@link #status}. */
    public String state() {
        return status.state().name();
    }

    /** For output, and empty if nobody did. */
    public String stoppedBy() {
        return status.stoppedBy().text();
    }

    public String label() {
        return kind().label();
    }

    /** Returns whether it delivers nothing although nobody asked for that. */
    public boolean isDown() {
        return switch (kind()) {
            case MISSING, REFUSED, STALLED -> true;
            case STOPPED -> !status.stoppedBy().isWanted();
            default -> kind().awaitsAttempt();
        };
    }

    /** Returns whether its failed messages are probably good ones. */
    public boolean suspectsOutage() {
        return kind() == Condition.PAUSED || details.has(Trait.OUTAGE_CAUSE)
                || (details.has(Trait.SEVERAL_FAILED) && !details.suspect().isKnown());
    }
}
