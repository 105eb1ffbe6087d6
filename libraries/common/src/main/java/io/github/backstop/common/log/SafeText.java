// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

import io.github.backstop.common.privacy.Privacy;
import java.util.HexFormat;

/**
 * Makes foreign text safe for logs and terminals. Characters that could end a line, command a terminal, reorder text or
 * hide in it become visible escapes. Text in any script stays as it is.
 *
 * <p>The escapes are JSON's and backslashes are not doubled. Escaping twice therefore changes nothing, and a JSON
 * document keeps its value. This is no substitute for escaping HTML, SQL or shell words.
 */
public final class SafeText {

    // Persian, Indic scripts and emoji need these two
    private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
    private static final int ZERO_WIDTH_JOINER = 0x200d;

    private SafeText() { }

    /** Returns {@code String.valueOf(value)} as one line. */
    public static String line(Object value) {
        return escape(String.valueOf(value), "");
    }

    /** As {@link #line}, but keeps line breaks and tabs: for a body or a document on a terminal, never for a log. */
    public static String lines(String text) {
        return escape(text.replace("\r\n", "\n"), "\n\t");
    }

    /** Puts a dot in place of each escape, for the text column of a hex dump. */
    public static String dotted(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        text.codePoints().forEach(point -> safe.appendCodePoint(isUnsafe(point) ? '.' : point));
        return safe.toString();
    }

    /** Returns the failure, or a copy with the same frames if its stack trace would print unsafe or masked text. */
    public static Throwable trace(Throwable failure) {
        return EscapedFailure.of(failure, Privacy.ofThisServer());
    }

    /** The same, without any message if the privacy file hides the port. */
    public static Throwable trace(Throwable failure, String port) {
        return EscapedFailure.of(failure, Privacy.ofThisServer().ofPort(port));
    }

    private static String escape(String text, String kept) {
        StringBuilder safe = new StringBuilder(text.length());
        for (int at = 0; at < text.length();) {
            int point = text.codePointAt(at);
            if (isUnsafe(point) && kept.indexOf(point) < 0) {
                for (char unit : Character.toChars(point)) {
                    safe.append(escape(unit));
                }
            } else {
                safe.appendCodePoint(point);
            }
            at += Character.charCount(point);
        }
        return safe.toString();
    }

    private static String escape(char unit) {
        return switch (unit) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(unit);
        };
    }

    private static boolean isUnsafe(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR,
                 Character.SURROGATE -> true;
            case Character.FORMAT -> point != ZERO_WIDTH_JOINER && point != ZERO_WIDTH_NON_JOINER;
            default -> false;
        };
    }
}
