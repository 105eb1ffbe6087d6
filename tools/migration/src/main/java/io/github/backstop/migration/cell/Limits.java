// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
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

    /** The files of one configuration, which share the limit of a single file. */
    static final class Total {
        private final Path shown;
        private long bytes;
        private int files;

        Total(Path shown) {
            this.shown = shown;
        }

        /** Call it before the file is read. */
        void add(Path file) throws UnreadableCellException {
            try {
                bytes += Files.size(file);
            } catch (IOException e) {
                throw new UnreadableCellException(file + ": cannot be read: " + FileFailure.text(e));
            }
            checkCount(shown, ++files, 1000, "included files");
            if (bytes > FILE_BYTES) {
                throw new UnreadableCellException(shown + ": its files together are larger than the limit of "
                        + FILE_BYTES / MIB + " MiB");
            }
        }
    }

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
