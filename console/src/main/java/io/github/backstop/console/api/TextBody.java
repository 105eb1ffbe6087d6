// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.MessageContent;
import io.github.backstop.formats.text.ByteOrderMark;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntFunction;

/** Converts between a message's stored bytes and the text that an operator downloads and uploads. */
final class TextBody {
    private static final String MARK = "\ufeff";

    /** Says how to send a body without a conversion. */
    static final Wording AS_BYTES = new Wording("as application/octet-stream", "with --binary", "by ticking the box");

    private TextBody() { }

    static boolean needsConversion(MessageContent content) {
        return content.isReadableText() && !Charset.forName(content.charset()).equals(StandardCharsets.UTF_8);
    }

    /** Refuses bytes that are no text in the message's code page: an edit would send their replacements. */
    static byte[] toUtf8(byte[] stored, MessageContent content) {
        try {
            return Charset.forName(content.charset()).newDecoder().decode(ByteBuffer.wrap(stored)).toString()
                    .getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException invalid) {
            throw new PortRefusedException("The body is not valid text in its CCSID " + content.ccsid()
                    + ". Download its bytes instead.");
        }
    }

    /**
     * Drops a byte order mark that an editor has added.
     *
     * @param message reads that many bytes of the body, which is audited unless they are none
     * @param convert whether the operator has seen the body as text even if its sender did not declare it so
     */
    static byte[] toStored(String uploaded, IntFunction<MessageContent> message, boolean convert) {
        MessageContent original = message.apply(uploaded.startsWith(MARK) ? ByteOrderMark.LONGEST : 0);
        String text = uploaded.startsWith(MARK) && !hasMark(original) ? uploaded.substring(MARK.length()) : uploaded;
        if (text.isEmpty()) {
            throw new IllegalArgumentException("The new body must not be empty.");
        }
        byte[] stored = original.encode(text);
        if (!original.text() && !convert && !Arrays.equals(stored, text.getBytes(StandardCharsets.UTF_8))) {
            throw new InvalidRequestException("The message is not declared as text, and a conversion to its CCSID %s "
                    + "would change the new body's bytes. Send them as they are, %s.", original.ccsid(), AS_BYTES);
        }
        return stored;
    }

    private static boolean hasMark(MessageContent content) {
        return !content.charset().isEmpty()
                && new String(content.bytes(), Charset.forName(content.charset())).startsWith(MARK);
    }
}
