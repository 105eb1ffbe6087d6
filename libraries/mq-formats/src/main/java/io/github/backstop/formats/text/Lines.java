// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Splits a stream into valid lines within the size limits. It never waits for input beyond a line feed, so it also
 * serves a prompt.
 */
final class Lines {

    private static final int END = -1;
    /** What iconv makes of the z/OS newline. */
    private static final char NEXT_LINE = 0x85;
    /** Replaces invalid bytes. Valid text can have U+FFFD, but never half a surrogate pair. */
    private static final char INVALID = Character.MAX_LOW_SURROGATE;
    private static final String REMEDY = "; save the file as UTF-8 text";

    private final InputStream in;
    private final String name;
    private final TextFormat format;
    private final char[] buffer = new char[8192];
    private Charset charset;
    private Reader text;
    private int position;
    private int limit;
    private long total;
    private boolean nextLineEndsLines = true;
    private int pendingEmptyLines;
    private int number;

    Lines(InputStream in, String name, TextFormat format) {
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

    /** Returns the next line without its ending, or null at the end of the stream. */
    String next() throws IOException {
        if (text == null) {
            open();
        }
        if (pendingEmptyLines > 0) {
            pendingEmptyLines--;
            number++;
            return "";
        }
        int next = read();
        if (next == END) {
            return null;
        }
        number++;
        StringBuilder line = new StringBuilder();
        for (; next != END && !endsLine(next); next = read()) {
            if (next == 0) {
                throw refusal("binary data, or UTF-16 without a byte order mark" + REMEDY);
            } else if (line.length() >= format.maxLineLength()) {
                throw refusal("longer than " + TextFormat.size(format.maxLineLength()) + ", the limit for a line of "
                        + format.description());
            }
            line.append((char) next);
        }
        nextLineEndsLines &= next == NEXT_LINE;
        if (next == '\r') {
            finishCarriageReturn();
        }
        // Concatenated files have byte order marks on later lines, too.
        return valid(line.substring(!line.isEmpty() && line.charAt(0) == ByteOrderMark.CHARACTER ? 1 : 0));
    }

    private void open() throws IOException {
        // No mark has a line feed, so a prompt need not wait for more.
        ByteArrayOutputStream start = new ByteArrayOutputStream();
        for (int next = in.read(); next != END; next = in.read()) {
            start.write(next);
            if (next == '\n' || start.size() == ByteOrderMark.LONGEST) {
                break;
            }
        }
        limit = start.size() == 0 ? END : 0;
        charset = ByteOrderMark.orUtf8(start.toByteArray());
        InputStream rest = new FilterInputStream(in) {
            @Override
            public void close() {
                // A sequence closes each stream at its end, but this one is the caller's.
            }
        };
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start.toByteArray()), rest);
        text = new InputStreamReader(whole, charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(INVALID)));
    }

    private boolean endsLine(int character) {
        return character == '\n' || character == '\r' || (character == NEXT_LINE && nextLineEndsLines);
    }

    /** CR CR LF, left by converting a file twice, is one line ending. Without the LF, each CR is one. */
    private void finishCarriageReturn() throws IOException {
        int more = 0;
        int next = read();
        for (; next == '\r'; next = read()) {
            more++;
        }
        if (next != '\n') {
            pendingEmptyLines = more;
            position -= next == END ? 0 : 1;
        }
    }

    private String valid(String line) throws TextFileException {
        if (line.indexOf(INVALID) < 0 || line.codePoints().noneMatch(character -> character == INVALID)) {
            return line;
        }
        // If the whole file seems to be one comment, its line endings may be the invalid bytes.
        boolean wholeFile = number == 1 && limit == END;
        if (wholeFile || !format.isComment(line) || !charset.equals(StandardCharsets.UTF_8)) {
            throw refusal("not valid " + charset + REMEDY);
        }
        return line.replace(INVALID, '\ufffd');
    }

    private int read() throws IOException {
        if (position == limit) {
            position = 0;
            limit = text.read(buffer);
            total += Math.max(limit, 0);
            if (total > format.maxBytes()) {
                throw tooLarge(name, format);
            }
        }
        return limit == END ? END : buffer[position++];
    }

    private TextFileException refusal(String cause) {
        return new TextFileException(name, number, cause);
    }
}
