// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Splits a stream into lines within the size limits. Lines of a byte encoding come back with one character for each
 * byte. It never waits for input beyond a line feed, so it also serves a prompt.
 */
final class RawLines {

    private static final int END = -1;
    private static final int NONE = -2;
    private static final char NEXT_LINE = 0x85;
    private static final char NEXT_LINE_UTF8_PREFIX = 0xc2;

    private final InputStream in;
    private final String name;
    private final TextFormat format;
    private final byte[] buffer = new byte[16 * 1024];
    private int position;
    private int limit;
    private long total;
    private boolean ended;
    private Encoding encoding;
    private boolean nextLineEndsLines;
    private int pushedBack = NONE;
    private int pendingEmptyLines;
    private int number;

    RawLines(InputStream in, String name, TextFormat format) {
        this.in = in;
        this.name = name;
        this.format = format;
    }

    static TextFileException tooLarge(String name, TextFormat format) {
        return new TextFileException(name, "larger than " + TextFormat.size(format.maxBytes()) + ", the limit for "
                + format.description());
    }

    int number() {
        return number;
    }

    boolean isBytes() {
        return encoding == Encoding.BYTES;
    }

    /** Returns the next line without its ending, or null at the end of the stream. */
    String next() throws IOException {
        if (encoding == null) {
            detectEncoding();
        }
        if (pendingEmptyLines > 0) {
            pendingEmptyLines--;
            number++;
            return "";
        }
        int unit = unit();
        if (unit == END) {
            return null;
        }
        StringBuilder line = new StringBuilder();
        while (unit != END && unit != '\n' && unit != '\r' && !(unit == NEXT_LINE && nextLineEndsLines)) {
            if (line.length() >= format.maxLineLength()) {
                throw refusal("longer than " + TextFormat.size(format.maxLineLength()) + ", the limit for a line of "
                        + format.description());
            }
            line.appendCodePoint(unit);
            unit = unit();
        }
        if (unit == '\r') {
            finishCarriageReturn();
        } else if (unit == NEXT_LINE && !line.isEmpty() && line.charAt(line.length() - 1) == NEXT_LINE_UTF8_PREFIX) {
            line.setLength(line.length() - 1);
        }
        number++;
        return line.toString();
    }

    /** CR CR LF, left by converting a file twice, is one line ending. Without the LF, each CR is one. */
    private void finishCarriageReturn() throws IOException {
        int more = 0;
        int unit = unit();
        while (unit == '\r') {
            more++;
            unit = unit();
        }
        if (unit != '\n') {
            pendingEmptyLines = more;
            pushedBack = unit;
        }
    }

    private void detectEncoding() throws IOException {
        while (!ended && limit < 4 && (limit == 0 || buffer[limit - 1] != '\n')) {
            fill();
        }
        encoding = Encoding.of(buffer, limit);
        if (encoding == Encoding.EBCDIC) {
            throw refusal("the file appears to be EBCDIC; transfer it in text mode, or convert it to UTF-8");
        }
        // iconv turns the z/OS newline into NEL. Anywhere else that byte is part of the text.
        String head = new String(buffer, 0, limit, StandardCharsets.ISO_8859_1);
        nextLineEndsLines = isBytes() && head.indexOf('\n') < 0 && head.indexOf('\r') < 0
                && head.matches("(?s)[ -~]*\\xc2?\\x85.*") && (limit == buffer.length || head.endsWith("" + NEXT_LINE));
    }

    private int unit() throws IOException {
        int unit = pushedBack;
        if (unit != NONE) {
            pushedBack = NONE;
            return unit;
        }
        unit = 0;
        for (int i = 0; i < encoding.width; i++) {
            int next = nextByte();
            if (next == END && i == 0) {
                return END;
            }
            if (next == END) {
                throw refusal("the file ends in the middle of a " + encoding.name().replace('_', '-') + " character");
            }
            unit = encoding.bigEndian ? (unit << 8) | next : unit | (next << (8 * i));
        }
        if (unit == 0 || !Character.isValidCodePoint(unit)) {
            throw refusal("binary data, or a mix of encodings; save the file as UTF-8 text");
        }
        return unit;
    }

    private int nextByte() throws IOException {
        while (position == limit) {
            if (ended) {
                return END;
            }
            position = 0;
            limit = 0;
            fill();
        }
        return buffer[position++] & 0xff;
    }

    private void fill() throws IOException {
        int count = in.read(buffer, limit, buffer.length - limit);
        if (count < 0) {
            ended = true;
            return;
        }
        limit += count;
        total += count;
        if (total > format.maxBytes()) {
            throw tooLarge(name, format);
        }
    }

    private TextFileException refusal(String cause) {
        return new TextFileException(name, number + 1, cause);
    }
}
