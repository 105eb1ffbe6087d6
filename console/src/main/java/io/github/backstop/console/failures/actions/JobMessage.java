// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.log.LogMessage;

/** What the jobs log, apart from the audit. */
final class JobMessage {
    static final LogMessage WAITING = LogMessage.ofConsole("BSTP2601W",
            "console: job %s waits, because it cannot write its audit: %s. It goes on when the journal is back. Make "
                    + "the journal's database reachable");
    static final LogMessage NOT_STORED = LogMessage.ofConsole("BSTP2602W",
            "console: job %s is not stored, because the journal is unavailable. Only this server knows it, and it "
                    + "cannot be resumed. Do not restart the server until it has ended");
    static final LogMessage TRASH_NOT_EMPTIED = LogMessage.ofConsole("BSTP2603W",
            "console: the messages that job %s deleted are still on the trash queue: %s. The purge is tried again. Fix "
                    + "that cause");
    static final LogMessage NOT_BROUGHT_BACK = LogMessage.ofConsole("BSTP2604W",
            "console: an undo of job %s has left %s on the trash queue %s. Nothing purges such messages. "
                    + "Repeat the undo with: backstop job-undo %s");

    private JobMessage() {
    }
}
