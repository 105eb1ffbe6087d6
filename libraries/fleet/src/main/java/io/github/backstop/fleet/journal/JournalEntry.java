// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.time.Instant;
import java.util.Optional;

/**
 * One line of the history. Strings that do not apply are empty, never null.
 *
 * @param id      grows in the order of writing; pass it to {@link HistoryQuery#before} for the next page
 * @param code    the id of the log message, such as {@code BSTP0012W}
 * @param text    what happened; for a failure, its exceptions with their messages
 * @param job     the bulk operation that an action belongs to
 * @param failure present if the kind is FAILURE
 * @param detail  for an event, the exception's text or the bean's reason behind it
 */
public record JournalEntry(long id, Kind kind, Instant at, String server, String port, String code, String text,
                           String operator, String job, String messageId, Optional<Failure> failure, String detail) {

    public JournalEntry(long id, Kind kind, Instant at, String server, String port, String code, String text,
            String operator, String job, String messageId, Optional<Failure> failure) {
        this(id, kind, at, server, port, code, text, operator, job, messageId, failure, "");
    }

    /** Each kind has its own retention quota, so that a flood of failures cannot push out the audit. */
    public enum Kind {
        /** A delivery failed. */
        FAILURE,
        /** A port moved or discarded a failed message, or it was found where somebody else had moved it. */
        MOVE,
        /** A port changed its state or reported a problem, or the journal dropped entries. */
        EVENT,
        /** An operator asked for something. */
        ACTION,
        /** A delivery of a message that had failed was committed. */
        COMMIT
    }
}
