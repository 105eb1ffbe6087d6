// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.OpenMessage;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A message in the list of a port's queue. The components are the columns of a table, so add new ones last. */
public record QueuedMessage(
        @Schema(description = "JMSMessageID.") String messageId,
        @Schema(description = "How often it was backed out.") int backoutCount,
        @Schema(description = "What the data are, in the provider's word.") String format,
        @Schema(description = "Bytes, headers included; -1 if it is not known.") int length,
        @Schema(description = "Whether it survives a restart of the queue manager.") boolean persistent,
        @Schema(description = "0 to 9.") int priority,
        @Schema(description = "ISO-8601, UTC; empty if there is none.") String putTime,
        @Schema(description = "In a list of moved messages, the queue that it was sent to; empty if unknown.")
        String origin) {

    public static QueuedMessage of(OpenMessage message) {
        return new QueuedMessage(ShortText.cut(message.getMessageId()), message.getBackoutCount(), message.getFormat(),
                message.getLength(), message.isPersistent(), message.getPriority(), message.getPutTime(),
                ShortText.cut(message.getOrigin()));
    }
}
