// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.OpenHistoryEntry;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** An event of a port. */
public record HistoryEntry(
        @Schema(description = "ISO-8601, UTC; empty if there is none.") String at,
        @Schema(description = "Of the log line: BSTP0012W, say.") String id,
        @Schema(description = "Of the message that it is about, or empty.") String messageId,
        @Schema(description = "Who asked for it; empty if nobody did.") String operator,
        @Schema(description = "What happened, and why.") String text,
        @Schema(description = "The exception's text or the bean's reason behind it; empty for viewers.")
        String detail) {

    public static HistoryEntry of(OpenHistoryEntry entry) {
        return new HistoryEntry(entry.getAt(), entry.getId(), ShortText.cut(entry.getMessageId()),
                ShortText.cut(entry.getOperator()), ShortText.cut(entry.getText()), ShortText.cut(entry.getDetail()));
    }
}
