// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.internal;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;

/** Shortens text without splitting a character. Half a surrogate pair cannot be encoded, stored or sent. */
public final class TextCut {
    private static final String DOTS = "...";

    private TextCut() {
    }

    /** Returns at most so many chars. */
    public static String start(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        boolean splits = length > 0 && Character.isHighSurrogate(text.charAt(length - 1));
        return text.substring(0, splits ? length - 1 : length);
    }

    /** Returns at most so many chars, which end with three dots if the text was longer. */
    public static String within(String text, int length) {
        return text.length() <= length ? text : start(text, length - DOTS.length()) + DOTS;
    }

    /** Returns at most so many chars, and after them three dots if the text was longer. */
    public static String after(String text, int length) {
        return text.length() <= length ? text : start(text, length) + DOTS;
    }

    /** @param whole false for the start of a longer text, whose incomplete last character is left out */
    public static String decode(byte[] bytes, Charset charset, boolean whole) {
        if (whole) {
            return new String(bytes, charset);
        }
        CharsetDecoder decoder = charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
        CharBuffer text = CharBuffer.allocate((int) Math.ceil(bytes.length * (double) decoder.maxCharsPerByte()));
        decoder.decode(ByteBuffer.wrap(bytes), text, false);
        return text.flip().toString();
    }
}
