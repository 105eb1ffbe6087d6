// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.watch;

import io.github.backstop.port.internal.status.Condition;
import java.util.Optional;

/**
 * Something that the webhook reports, or its absence.
 *
 * @param text      a sentence without any exception's text
 * @param reason    may quote an exception
 * @param messages  on the queue if that is the subject, or that keep failing for {@link Kind#FAILING}
 * @param condition of the port, unless it has been retired or the subject is a queue of failed messages
 */
record Trouble(Key key, boolean present, String port, String text, String reason, long messages,
        Optional<Condition> condition) {
    /** The webhook's field {@code event}, in lower case. */
    enum Kind {
        STOPPED, PAUSED, STALLED, FAILING, MISSING, BACKED_OUT, FILLING, RECOVERY_WAITING, SERVER_GONE, TEST;

        boolean isOfPort() {
            return this != BACKED_OUT && this != FILLING && this != RECOVERY_WAITING && this != SERVER_GONE;
        }
    }

    /** @param subject a port, a server, a queue with its queue manager, or an awaited resource with its server */
    record Key(Kind kind, String subject) {
    }

    Trouble(Key key, boolean present, String port, String text, String reason, long messages) {
        this(key, present, port, text, reason, messages, Optional.empty());
    }
}
