// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.jmx;

import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.management.PoisonExplanation;
import io.github.backstop.port.status.Condition;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.PortOutages;
import io.github.backstop.runtime.PortValues;
import java.util.Map;

/** The forecast for a deployed port, after the pause that it may be in. */
record PortExplanation(ListenerPort port) {
    PoisonExplanation with(Map<String, String> values) {
        PortValues next = PortValues.next(port).orElseGet(() -> new PortValues(port));
        Map<String, String> known = next.with(port.surroundings(next.settings()), values);
        return PoisonExplanation.of(known, all -> Situation.of(all, next.facts(all)))
                .after(port.outages().status().map(this::pause).stream().toList());
    }

    private String pause(PortOutages.Status pause) {
        boolean atMessage = Condition.valueOf(port.health().condition()) == Condition.RETRYING;
        return "The port has been " + (atMessage ? "waiting at a failed message" : "paused by an outage") + " since "
                + pause.since() + ". " + pause.nextAttempt()
                        .map(at -> "It tries again at " + at + ".").orElse("It is trying again now.")
                + " Cause: " + pause.cause() + ".";
    }
}
