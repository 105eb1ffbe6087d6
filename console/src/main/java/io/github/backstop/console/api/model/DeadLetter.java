// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.dlq.management.OpenDeadLetter;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A message with a dead-letter header. */
public record DeadLetter(
        @Schema(description = "As JMSMessageID.") String messageId,
        @Schema(description = "How often it was backed out here.") int backoutCount,
        @Schema(description = "Queue where it should have gone.") String destination,
        @Schema(description = "Queue manager of that queue.") String destinationManager,
        @Schema(description = "Of what is behind the MQDLH.") String format,
        @Schema(description = "Bytes, without the MQDLH.") int length,
        @Schema(description = "Whether it outlives the queue manager.") boolean persistent,
        @Schema(description = "Who put it here.") String putBy,
        @Schema(description = "When it came here: ISO-8601, UTC; empty if its header does not say.")
        String putTime,
        @Schema(description = "Name and number, such as MQRC_Q_FULL 2053.") String reason,
        @Schema(description = "What it means, and what helps.") String reasonInWords) {

    public static DeadLetter of(OpenDeadLetter letter) {
        return new DeadLetter(letter.getMessageId(), letter.getBackoutCount(), letter.getDestination(),
                letter.getDestinationManager(), letter.getFormat(), letter.getLength(), letter.isPersistent(),
                letter.getPutBy(), letter.getPutTime(), letter.getReason(), letter.getReasonInWords());
    }
}
