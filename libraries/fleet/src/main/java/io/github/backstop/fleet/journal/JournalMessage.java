// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.log.LogMessage;

/** Everything that the journal logs. */
final class JournalMessage {
    static final LogMessage AVAILABLE = LogMessage.ofConsole("BSTP0750I", "journal: writing to %s");
    static final LogMessage UNAVAILABLE = LogMessage.ofConsole("BSTP0751W",
            "%s. Deliveries go on, and entries wait in memory until the buffer is full. Make the journal's database "
                    + "available again");
    static final LogMessage DROPPED = LogMessage.ofConsole("BSTP0752W",
            "journal: %s entries were dropped. The causes of some failed messages may be missing. Look for them in the "
                    + "server's log");
    static final LogMessage AUDIT = LogMessage.ofConsole("BSTP0753I", "audit: %s: %s");
    static final LogMessage ANNOUNCED = LogMessage.ofConsole("BSTP2600I", "audit: %s: %s");
    static final LogMessage FOUND = LogMessage.ofConsole("BSTP0759I",
            "message %s was found on %s. No such move was reported, so IBM's client, backstop dlq or another "
                    + "program may have made it");
    static final LogMessage RETURNED = LogMessage.ofConsole("BSTP0760I",
            "message %s was back on input queue %s. No such move was reported, so backstop dlq or another "
                    + "program may have made it");
    static final LogMessage SPOOL_FAILED = LogMessage.ofConsole("BSTP0754W",
            "journal: unwritten entries could not be kept across the restart in %s: %s. The history lacks them. Let "
                    + "the server's user write there");
    static final LogMessage NOT_PRUNED = LogMessage.ofConsole("BSTP0755W",
            "journal: old entries could not be removed: %s. The journal grows. Fix that cause");
    static final LogMessage INCOMPLETE = LogMessage.ofConsole("BSTP0758W",
            "journal: %s was damaged, and has opened without its latest changes. The causes of some failed messages "
                    + "may be missing. Check the disk");

    private JournalMessage() {
    }
}
