// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.common.log.LogMessage;

/** What the watch logs. */
final class WatchMessage {
    static final LogMessage INVALID = LogMessage.ofConsole("BSTP2620W",
            "console: no webhook is called, and the default for flow applies: %s");
    static final LogMessage NOT_ACCEPTED = LogMessage.ofConsole("BSTP2621W",
            "console: the webhook at %s has not accepted a notification, which is kept and tried again: %s");
    static final LogMessage DROPPED = LogMessage.ofConsole("BSTP2622W",
            "console: a notification for the webhook was dropped, because %s: %s");
    static final LogMessage FAILED = LogMessage.ofConsole("BSTP2623W", "console: %s failed, and is tried again: %s");

    private WatchMessage() {
    }
}
