// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.body;

import io.github.backstop.fleet.queues.MessageContent;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;

/**
 * A body that comes back from a text area unchanged, apart from the operator's edits.
 *
 * @param crlf whether lines end in CR LF, which a text area turns into LF
 */
public record EditableText(String text, boolean crlf) {

    public static Optional<EditableText> of(MessageContent content) {
        if (!content.isComplete() || content.charset().isEmpty()) {
            return Optional.empty();
        }
        Charset charset = Charset.forName(content.charset());
        String text = new String(content.bytes(), charset);
        boolean crlf = text.contains("\r\n");
        String returned = text.replace("\0", "").replaceAll("\r\n|\r|\n", crlf ? "\r\n" : "\n");
        return charset.canEncode() && Arrays.equals(returned.getBytes(charset), content.bytes())
                ? Optional.of(new EditableText(text, crlf)) : Optional.empty();
    }
}
