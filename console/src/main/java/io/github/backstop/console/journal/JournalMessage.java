// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import io.github.backstop.port.text.SafeText;
import java.lang.System.Logger.Level;

/** Everything that the journal logs. */
enum JournalMessage {

    AVAILABLE("BSTP0750I", "journal: writing to %s"),
    UNAVAILABLE("BSTP0751W", "%s; deliveries go on, and entries wait in memory until the buffer is full"),
    DROPPED("BSTP0752W", "journal: %s entries were dropped; the causes of some failed messages may be missing"),
    AUDIT("BSTP0753I", "audit: %s: port %s: %s"),
    ANNOUNCED("BSTP2600I", "audit: %s: port %s: %s"),
    SPOOL_FAILED("BSTP0754W", "journal: unwritten entries could not be kept across the restart in %s: %s"),
    NOT_PRUNED("BSTP0755W", "journal: old entries could not be removed: %s");

    private static final System.Logger LOG = System.getLogger("io.github.backstop.console");

    private final String id;
    private final String pattern;

    JournalMessage(String id, String pattern) {
        this.id = id;
        this.pattern = pattern;
    }

    String id() {
        return id;
    }

    String text(Object... facts) {
        return String.format(pattern, facts);
    }

    void log(Object... facts) {
        LOG.log(id.endsWith("W") ? Level.WARNING : Level.INFO, () -> id + " " + SafeText.line(text(facts)));
    }
}
