// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;

/**
 * A message as read from its queue.
 *
 * @param headers    descriptor, header and property fields in reading order, such as {@code MQMD.Priority}
 * @param text       whether the sender declared the body to be text
 * @param charset    Java's name for {@code ccsid}; empty if Java has none
 * @param bodyLength of the whole body, in bytes; -1 if a wrapped adapter shows only its start
 * @param body       as much of it as was asked for
 */
public record MessageContent(String id, List<Header> headers, String format, boolean text, int ccsid, String charset,
        int bodyLength, ByteBuffer body) {
    /** One field. Names may repeat. */
    public record Header(String name, String value) {
    }

    public byte[] bytes() {
        byte[] copy = new byte[body.limit()];
        body.get(0, copy);
        return copy;
    }

    public boolean isComplete() {
        return body.limit() == bodyLength;
    }

    /** Returns whether the body is text whose code page is known, which operators download and upload as UTF-8. */
    public boolean isReadableText() {
        return text && !charset.isEmpty();
    }

    /** Encodes edited text in this message's code page, and refuses characters that the code page lacks. */
    public byte[] encode(String edited) {
        if (charset.isEmpty()) {
            throw new IllegalArgumentException("No text can be written in the message's CCSID " + ccsid + ".");
        }
        if (!isKept(edited, Charset.forName(charset))) {
            String lacking = edited.codePoints().distinct()
                    .filter(character -> !isKept(Character.toString(character), Charset.forName(charset)))
                    .mapToObj(character -> "%s (U+%04X)".formatted(Character.toString(character), character))
                    .findFirst().orElse("The text");
            throw new IllegalArgumentException(lacking + " cannot be written in the message's CCSID " + ccsid + ".");
        }
        return edited.getBytes(Charset.forName(charset));
    }

    /** An encoder also accepts characters that it writes as similar ones, such as a yen sign as a backslash. */
    private static boolean isKept(String text, Charset charset) {
        return new String(text.getBytes(charset), charset).equals(text);
    }
}
