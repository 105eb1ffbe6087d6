// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Makes files and directories survive a loss of power, also from a thread that the server has interrupted. */
public final class DurableFiles {
    /** Writes what a file is to hold. It may close the stream. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private DurableFiles() { }

    /**
     * Returns when the file is on disk. After a failure or a crash, it is either as it was or complete.
     *
     * @param draft in the file's directory, and used by nobody else. If it exists, the file gets its permissions.
     */
    public static void write(Path file, Path draft, Content content) throws IOException {
        place(file, draft, content);
        syncParent(file);
    }

    /**
     * For a transaction's decision, whose loss can lose its work. Unlike {@link #write}, it also throws if the file is
     * in place, but its directory could not be synced.
     */
    public static void writeStrictly(Path file, Path draft, Content content) throws IOException {
        place(file, draft, content);
        forceParent(file);
    }

    /** The second half of {@link #write}, for a draft that is complete. */
    public static void replace(Path file, Path draft) throws IOException {
        move(draft, file);
        syncParent(file);
    }

    public static void createDirectories(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (!Files.isDirectory(directory) && parent != null) {
            createDirectories(parent);
            Files.createDirectories(directory);
            syncParent(directory);
        }
    }

    /** Puts the entry of this file in its directory on disk, if the file system can. */
    public static void syncParent(Path file) {
        try {
            forceParent(file);
        } catch (IOException unsupported) {
            // some network file systems cannot sync a directory, and Java does not tell that from a failure
        }
    }

    private static void place(Path file, Path draft, Content content) throws IOException {
        try {
            try (OutputStream out = new FileOutputStream(draft.toFile())) {
                content.writeTo(out);
            }
            move(draft, file);
        } finally {
            if (Files.isRegularFile(draft)) { // a full disk lets it be created, but not written
                draft.toFile().delete();
            }
        }
    }

    private static void move(Path draft, Path file) throws IOException {
        // not a channel: that would fail on an interrupted thread
        try (FileOutputStream out = new FileOutputStream(draft.toFile(), true)) {
            out.getFD().sync();
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void forceParent(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return; // Windows cannot open a directory
        }
        boolean interrupted = Thread.interrupted();
        try (FileChannel channel = FileChannel.open(file.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
            channel.force(true);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
