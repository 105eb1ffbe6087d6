// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.queues.MessageContent;
import io.github.backstop.formats.internal.TextCut;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A message's headers and the start of its body. */
public record BrowsedMessage(
        @Schema(description = "Identifies the message.") String id,
        List<MessageContent.Header> headers,
        @Schema(description = "Format of the body.") String format,
        @Schema(description = "Code page of the body.") int ccsid,
        @Schema(description = "Bytes in the whole body; -1 if unknown.") int bodyLength,
        @Schema(description = "Whether body is text; otherwise it is hexadecimal.") boolean text,
        @Schema(description = "Whether body is all of it.") boolean whole,
        @Schema(description = "The start of the body; empty for viewers.") String body) {

    public static BrowsedMessage of(MessageContent content) {
        boolean text = content.text() && !content.charset().isEmpty();
        return new BrowsedMessage(content.id(), content.headers(), content.format(), content.ccsid(),
                content.bodyLength(), text, content.isComplete(),
                text ? TextCut.decode(content.bytes(), Charset.forName(content.charset()), content.isComplete())
                        : HexFormat.of().formatHex(content.bytes()));
    }
}
