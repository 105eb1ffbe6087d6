// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.HexFormat;
import java.util.StringJoiner;

/** Bytes in hexadecimal, beside their text in a code page. */
public final class HexDump {

    private static final int ROW = 16;

    private HexDump() { }

    public static String of(byte[] bytes, Charset charset) {
        // one decoder for all rows, because a character may span two
        CharsetDecoder decoder = charset.newDecoder().replaceWith(".").onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
        ByteBuffer input = ByteBuffer.wrap(bytes);
        StringJoiner rows = new StringJoiner("\n");
        for (int start = 0; start < bytes.length; start += ROW) {
            int end = Math.min(start + ROW, bytes.length);
            CharBuffer text = CharBuffer.allocate(4 * ROW);
            decoder.decode(input.limit(end), text, end == bytes.length);
            rows.add("%08x  %-47s  %s".formatted(start, HexFormat.ofDelimiter(" ").formatHex(bytes, start, end),
                    SafeText.dotted(text.flip().toString())));
        }
        return rows.toString();
    }
}
