// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.MessageFailure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Why a message failed. */
public record LastFailure(
        @Schema(description = "JMSMessageID.") String messageId,
        @Schema(description = "Of the last failure; the first delivery is 1.") int deliveryCount,
        @Schema(description = "The last exception, with the first frames of its stack.") String cause,
        @Schema(description = "When it failed: ISO-8601, UTC.") List<String> times) {

    /** Summarizes a message's failures in the journal, which come newest first. */
    public static Optional<LastFailure> of(List<JournalEntry> entries) {
        List<String> times = entries.stream().map(JournalEntry::at).sorted().map(Instant::toString).toList();
        return entries.stream().findFirst().flatMap(last -> last.failure().map(failure ->
                new LastFailure(last.messageId(), failure.deliveryCount(), ShortText.cut(failure.trace()), times)));
    }

    public static LastFailure of(MessageFailure failure) {
        return new LastFailure(ShortText.cut(failure.getMessageId()), failure.getDeliveryCount(),
                ShortText.cut(failure.getCause()), failure.getTimes());
    }
}
