// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.status.Condition;

/** How a start or stop has left a port. A start may fail at once, and nobody should have to look for the reason. */
public record CommandEffect(Condition condition, String reason) {

    public static CommandEffect of(PortView port) {
        return new CommandEffect(port.condition().delivers() && !port.standby() ? Condition.STARTED : port.condition(),
                port.isStarted() ? port.problem() : PortStory.reason(port));
    }

    public String text() {
        return text("");
    }

    /** @param where such as " on a and b" */
    public String text(String where) {
        return condition.inSentence() + where + (reason.isEmpty() ? "" : ": " + reason);
    }
}
