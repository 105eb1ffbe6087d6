// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Scope;
import io.github.backstop.port.status.PortStatus.Stopper;
import io.github.backstop.port.status.PortStatus.Wait;
import io.github.backstop.port.status.StopWording;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Reads the facts that releases up to 0.7.0 give only in sentences. No other class of this module does that. */
public final class EarlierWording {
    /** Introduces the exception in the reason of a started port. Earlier consoles look for it too. */
    public static final String FAILING_CAUSE = "most frequent cause: ";
    private static final String RECOVERY_WAITS = "recovery after a crash is waiting for ";

    private EarlierWording() { }

    /** For an adapter without the attribute {@code Status}. */
    static PortStatus status(PortAttributes port) {
        Condition condition = Condition.named(port.text("Condition")).orElseGet(() -> condition(port));
        boolean restarts = condition == Condition.STOPPED && !port.text("NextAttempt").isEmpty();
        String cause = port.text("StoppedBy").equals(Stopper.POISON.name()) ? "LastFailure" : "FailingCause";
        Map<String, String> fields = Map.of("condition", condition.name(), "state", port.text("State"),
                "stoppedBy", port.text("StoppedBy"),
                "waitsFor", restarts ? Wait.RESTART.name() : port.text("StalledBy"),
                "cause", port.text(port.flag("Paused") ? "PauseCause" : cause));
        PortStatus known = PortStatus.read(fields);
        return completed(known, port.text("Reason"), port.text("Problem"), known.cause());
    }

    /** For a row of the fleet's table that has only the condition, the state and who stopped the port. */
    public static PortStatus status(PortStatus known, String reason) {
        String[] andCause = reason.split(FAILING_CAUSE, 2);
        return completed(known, reason, reason, known.isStarted() && andCause.length == 2 ? andCause[1] : "");
    }

    private static PortStatus completed(PortStatus known, String reason, String problem, String cause) {
        Set<Wait> waits = new HashSet<>(known.waitsFor());
        if (known.condition() == Condition.RECOVERING) {
            waits.add(reason.startsWith("checking") ? Wait.OUTAGE_CHECK : Wait.CONNECTION);
        }
        if (problem.contains(RECOVERY_WAITS)) {
            waits.add(Wait.RECOVERY);
        }
        boolean byFleet = known.stoppedBy() == Stopper.OPERATOR && StopWording.isOfAllServers(reason);
        return new PortStatus(known.condition(), known.state(), known.stoppedBy(),
                byFleet ? Scope.FLEET : known.scope(), waits, cause);
    }

    /** An adapter up to 0.4.0 names no condition. */
    private static Condition condition(PortAttributes port) {
        Condition state = Condition.named(port.text("State")).orElse(Condition.PROBLEM);
        if (state == Condition.STOPPED && (port.text("StoppedBy").isEmpty() || port.flag("Starting"))) {
            return Condition.STARTING;
        } else if (state == Condition.RECOVERING && port.flag("Paused")) {
            return port.text("Reason").startsWith("waiting at message") ? Condition.RETRYING : Condition.PAUSED;
        } else if (state == Condition.STARTED && (port.flag("Stalled") || !port.text("Problem").isEmpty())) {
            return port.flag("Stalled") ? Condition.STALLED : Condition.PROBLEM;
        }
        return state == Condition.STARTED && port.flag("Standby") ? Condition.STANDBY : state;
    }

    /** For an answer to a command that has only its {@linkplain CommandEffect#text text}. */
    public static CommandEffect effect(String text) {
        String[] andReason = text.split(": ", 2);
        return Condition.named(andReason[0])
                .map(condition -> new CommandEffect(condition, andReason.length == 2 ? andReason[1] : ""))
                .orElse(new CommandEffect(Condition.PROBLEM, text));
    }
}
