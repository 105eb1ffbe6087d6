// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Size limits of the input. A single file within them can be read with a heap of 256 MiB. */
public final class Limits {
    static final int MIB = 1024 * 1024;
    /** For a file that is held in memory: XML, source text, or a class. */
    public static final int FILE_BYTES = 32 * MIB;
    public static final int XML_ELEMENTS = 200_000;
    static final int XML_ATTRIBUTES = 1_000_000;
    public static final int SCRIPT_COMMANDS = 50_000;
    public static final long ARCHIVE_BYTES = 2048L * MIB;
    static final int ARCHIVE_ENTRIES = 1_000_000;
    static final int ARCHIVE_DEPTH = 8;

    private Limits() { }

    /** The files of one configuration, which share the limit of a single file. */
    public static final class Total {
        private final Path shown;
        private long bytes;
        private int files;

        public Total(Path shown) {
            this.shown = shown;
        }

        /** Call it before the file is read. */
        public void add(Path file) throws UnreadableInputException {
            try {
                bytes += Files.size(file);
            } catch (IOException e) {
                throw new UnreadableInputException(file + ": cannot be read: " + FileFailure.text(e));
            }
            checkCount(shown, ++files, 1000, "included files");
            if (bytes > FILE_BYTES) {
                throw new UnreadableInputException(shown + ": its files together are larger than the limit of "
                        + FILE_BYTES / MIB + " MiB");
            }
        }
    }

    /** Reads a stream whose declared size may be missing or wrong. */
    static byte[] read(Path shown, InputStream in) throws IOException, UnreadableInputException {
        byte[] bytes = in.readNBytes(FILE_BYTES + 1);
        checkSize(shown, bytes.length, FILE_BYTES);
        return bytes;
    }

    public static void checkSize(Path shown, long size, long limit) throws UnreadableInputException {
        if (size > limit) {
            throw new UnreadableInputException(shown + ": larger than the limit of " + limit / MIB + " MiB");
        }
    }

    public static void checkCount(Path shown, int count, int limit, String what) throws UnreadableInputException {
        if (count > limit) {
            throw new UnreadableInputException(shown + ": exceeds the limit of " + limit + " " + what);
        }
    }
}
