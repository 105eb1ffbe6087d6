// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.log.SafeText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;

/** What the connector logs. The ids are stable. */
enum ConnectorMessage {
    SILENT("BSTP2000W", "%s gave no answer within %d s (addressTimeout). It is tried last until it answers again. "
            + "Check that host, or raise addressTimeout if it is only slow"),
    ANSWERED_LATE("BSTP2001I", "%s answered after %d s; if it is usually that slow, raise addressTimeout"),
    TABLE_NOT_SPLIT("BSTP2002W", "channel table %s is passed to IBM's client as a whole, because %s. Its addresses "
            + "have no time limits of their own, and a given member of a group may not be reached. Use a JSON table, "
            + "and make java.io.tmpdir writable");

    private static final Logger LOG = System.getLogger(ConnectorMessage.class.getPackageName());

    private final String id;
    private final String pattern;

    ConnectorMessage(String id, String pattern) {
        this.id = id;
        this.pattern = pattern;
    }

    void log(Object... facts) {
        LOG.log(id.endsWith("I") ? Level.INFO : Level.WARNING,
                id + " " + SafeText.line(String.format(Locale.ROOT, pattern, facts)));
    }
}
