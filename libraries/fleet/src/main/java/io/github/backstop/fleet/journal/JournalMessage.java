// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.log.LogMessage;

/** Everything that the journal logs. */
final class JournalMessage {
    static final LogMessage AVAILABLE = LogMessage.ofConsole("BSTP0750I", "journal: writing to %s");
    static final LogMessage UNAVAILABLE = LogMessage.ofConsole("BSTP0751W",
            "%s; deliveries go on, and entries wait in memory until the buffer is full");
    static final LogMessage DROPPED = LogMessage.ofConsole("BSTP0752W",
            "journal: %s entries were dropped; the causes of some failed messages may be missing");
    static final LogMessage AUDIT = LogMessage.ofConsole("BSTP0753I", "audit: %s: %s");
    static final LogMessage ANNOUNCED = LogMessage.ofConsole("BSTP2600I", "audit: %s: %s");
    static final LogMessage FOUND = LogMessage.ofConsole("BSTP0759I",
            "message %s was found on %s; IBM's client and other programs do not report their moves");
    static final LogMessage SPOOL_FAILED = LogMessage.ofConsole("BSTP0754W",
            "journal: unwritten entries could not be kept across the restart in %s: %s");
    static final LogMessage NOT_PRUNED = LogMessage.ofConsole("BSTP0755W",
            "journal: old entries could not be removed: %s");
    static final LogMessage INCOMPLETE = LogMessage.ofConsole("BSTP0758W",
            "journal: %s was damaged, and has opened without its latest changes; the causes of some failed messages "
                    + "may be missing");

    private JournalMessage() {
    }
}
