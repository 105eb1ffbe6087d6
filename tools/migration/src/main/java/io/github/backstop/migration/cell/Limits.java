// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Size limits of the input. A single file within them can be read with a heap of 256 MiB. */
final class Limits {
    static final int MIB = 1024 * 1024;
    /** For a file that is held in memory: XML, source text, or a class. */
    static final int FILE_BYTES = 32 * MIB;
    static final int XML_ELEMENTS = 200_000;
    static final int XML_ATTRIBUTES = 1_000_000;
    static final int SCRIPT_COMMANDS = 50_000;
    static final long ARCHIVE_BYTES = 2048L * MIB;
    static final int ARCHIVE_ENTRIES = 1_000_000;
    static final int ARCHIVE_DEPTH = 8;

    private Limits() { }

    /** Reads a stream whose declared size may be missing or wrong. */
    static byte[] read(Path shown, InputStream in) throws IOException, UnreadableCellException {
        byte[] bytes = in.readNBytes(FILE_BYTES + 1);
        checkSize(shown, bytes.length, FILE_BYTES);
        return bytes;
    }

    static void checkSize(Path shown, long size, long limit) throws UnreadableCellException {
        if (size > limit) {
            throw new UnreadableCellException(shown + ": larger than the limit of " + limit / MIB + " MiB");
        }
    }

    static void checkCount(Path shown, int count, int limit, String what) throws UnreadableCellException {
        if (count > limit) {
            throw new UnreadableCellException(shown + ": exceeds the limit of " + limit + " " + what);
        }
    }
}
