// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** The mark with which a file names its own encoding. */
public final class ByteOrderMark {

    /** In bytes. */
    public static final int LONGEST = 4;
    static final char CHARACTER = '\ufeff';

    private ByteOrderMark() { }

    /** Returns the encoding whose mark begins the bytes. */
    public static Optional<Charset> charset(byte[] bytes) {
        // UTF-32's mark begins with UTF-16's.
        return Stream.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE", "UTF-8").map(Charset::forName)
                .filter(charset -> begins(bytes, String.valueOf(CHARACTER).getBytes(charset))).findFirst();
    }

    /** Returns the encoding of a text file that begins with the bytes. */
    public static Charset orUtf8(byte[] bytes) {
        return charset(bytes).orElse(StandardCharsets.UTF_8);
    }

    private static boolean begins(byte[] bytes, byte[] mark) {
        return Arrays.equals(bytes, 0, Math.min(bytes.length, mark.length), mark, 0, mark.length);
    }
}
