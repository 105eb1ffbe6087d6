// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.nio.charset.StandardCharsets;

/** The layout of a file's code units, recognized by its first bytes. */
enum Encoding {
    /** UTF-8 or Latin-1, which only a character outside ASCII tells apart. */
    BYTES(1, true),
    UTF_16BE(2, true),
    UTF_16LE(2, false),
    UTF_32BE(4, true),
    UTF_32LE(4, false),
    EBCDIC(1, true);

    private static final char EBCDIC_SPACE = 0x40;

    final int width;
    final boolean bigEndian;

    Encoding(int width, boolean bigEndian) {
        this.width = width;
        this.bigEndian = bigEndian;
    }

    /** Without a byte order mark this relies on the first character being ASCII, as it is in all our formats. */
    static Encoding of(byte[] bytes, int length) {
        String head = new String(bytes, 0, Math.min(length, 256), StandardCharsets.ISO_8859_1);
        if (startsWith(head, "\\xff\\xfe\\x00\\x00|[^\\x00]\\x00{3}")) {
            return UTF_32LE;
        }
        if (startsWith(head, "\\x00\\x00\\xfe\\xff|\\x00{3}[^\\x00]")) {
            return UTF_32BE;
        }
        if (startsWith(head, "\\xff\\xfe|[^\\x00]\\x00")) {
            return UTF_16LE;
        }
        if (startsWith(head, "\\xfe\\xff|\\x00[^\\x00]")) {
            return UTF_16BE;
        }
        boolean asciiSeparators = head.chars().anyMatch(c -> " \n*#:=(".indexOf(c) >= 0);
        boolean ebcdicText = head.indexOf(EBCDIC_SPACE) >= 0 && head.chars().anyMatch(c -> c > 0x80);
        return ebcdicText && !asciiSeparators ? EBCDIC : BYTES;
    }

    private static boolean startsWith(String head, String pattern) {
        return head.matches("(?s)(?:" + pattern + ").*");
    }
}
