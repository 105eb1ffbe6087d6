// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.fleet;

import io.github.backstop.port.text.SafeText;
import java.lang.System.Logger.Level;

/** What the fleet logs. */
enum FleetMessage {
    CUT_OFF("BSTP2610W", "console: this server cannot report to the others, and receives none of their commands: %s"),
    JOINED("BSTP2611I", "console: this server reports to the others as %s"),
    NOT_REGISTERED("BSTP2612W", "console: ports cannot ask for fleet-wide stops before they start: %s");

    private static final System.Logger LOG = System.getLogger("io.github.backstop.console");

    private final String id;
    private final String pattern;

    FleetMessage(String id, String pattern) {
        this.id = id;
        this.pattern = pattern;
    }

    void log(Object fact) {
        LOG.log(id.endsWith("W") ? Level.WARNING : Level.INFO, () -> id + ' ' + SafeText.line(pattern.formatted(fact)));
    }
}
