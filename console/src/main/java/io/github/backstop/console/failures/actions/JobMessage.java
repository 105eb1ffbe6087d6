// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.port.text.SafeText;
import java.lang.System.Logger.Level;

/** What the jobs log, apart from the audit. */
enum JobMessage {
    WAITING("BSTP2601W", "console: job %s waits, because it cannot write its audit: %s"),
    NOT_STORED("BSTP2602W", "console: job %s is not stored, because the journal is unavailable; only this server "
            + "knows it, and it cannot be resumed"),
    TRASH_NOT_EMPTIED("BSTP2603W", "console: the messages that job %s deleted are still on the trash queue: %s");

    private static final System.Logger LOG = System.getLogger("io.github.backstop.console");

    private final String id;
    private final String pattern;

    JobMessage(String id, String pattern) {
        this.id = id;
        this.pattern = pattern;
    }

    void log(Object... facts) {
        LOG.log(Level.WARNING, () -> id + ' ' + SafeText.line(String.format(pattern, facts)));
    }
}
