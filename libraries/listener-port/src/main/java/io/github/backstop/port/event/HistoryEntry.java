// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.event;

import io.github.backstop.common.privacy.Sentence;
import java.time.Instant;

/**
 * Something that happened to a port.
 *
 * @param id        of the log line: {@code BSTP0012W}
 * @param text      the log line, without id and port, and without the detail
 * @param messageId of the message that it is about, or blank
 * @param operator  who asked for it, or blank
 * @param detail    the exception's text or the bean's reason behind it, or empty
 */
public record HistoryEntry(Instant at, String id, String text, String messageId, String operator, String detail) {

    public HistoryEntry(Instant at, String id, String text, String messageId, String operator) {
        this(at, id, text, messageId, operator, "");
    }

    /** Returns whether it is a move or an event of that message. What operators did stays. */
    public boolean isErasedWith(String erasedId) {
        boolean isAction = operator != null && !operator.isEmpty();
        return !isAction && (erasedId.equals(messageId) || Sentence.names(text, erasedId));
    }
}
