// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.members;

import io.github.backstop.port.text.SafeText;
import io.github.backstop.ra.internal.log.RepeatedWarnings;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;

/** What a port logs about the members of its group. The ids are stable. */
enum MemberMessage {
    READING("BSTP2010I", "port %s reads member %s"),
    UNAVAILABLE("BSTP2011W", "port %s cannot read member %s: %s; its messages wait, and the port tries again after "
            + "each recoveryInterval"),
    LEFT("BSTP2012I", "port %s no longer reads member %s, as none of the group's addresses leads to it"),
    NOT_REGISTERED("BSTP2013W", "port %s: its members cannot be shown in JMX: %s");

    private static final Logger LOG = System.getLogger("io.github.backstop.ra");

    private final String id;
    private final String pattern;

    MemberMessage(String id, String pattern) {
        this.id = id;
        this.pattern = pattern;
    }

    void log(Object... facts) {
        RepeatedWarnings.SHARED.log(LOG, id.endsWith("I") ? Level.INFO : Level.WARNING,
                id + " " + SafeText.line(String.format(Locale.ROOT, pattern, facts)));
    }
}
