// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files that only their owner can read, and that a kill leaves either as they were or complete. */
public final class PrivateFiles {

    private PrivateFiles() { }

    /** Creates the directory if it is missing, with its parents. */
    public static Path directory(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return directory;
        }
        Files.createDirectories(directory.toAbsolutePath().getParent());
        return Files.createDirectories(directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(Path file, byte[] bytes) throws IOException {
        replace(file, new ByteArrayInputStream(bytes));
    }

    /** Keeps the group and the permissions of a file that exists, for one of the team's that gets no secret. */
    public static void edit(Path file, String text) throws IOException {
        if (!Files.exists(file)) {
            write(file, text);
            return;
        }
        PosixFileAttributes earlier = Files.readAttributes(file, PosixFileAttributes.class);
        write(file, text);
        try {
            Files.getFileAttributeView(file, PosixFileAttributeView.class).setGroup(earlier.group());
        } catch (FileSystemException notInThatGroup) {
            return; // its permissions would go to another group
        }
        Files.setPosixFilePermissions(file, earlier.permissions());
    }

    public static void copy(Path from, Path to) throws IOException {
        try (InputStream content = Files.newInputStream(from)) {
            replace(to, content);
        }
    }

    private static void replace(Path file, InputStream content) throws IOException {
        Path real = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        // The name is fixed, so that the next run replaces what a kill has left.
        Path draft = Files.createDirectories(real.getParent()).resolve("." + real.getFileName() + ".draft");
        Files.deleteIfExists(draft);
        Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                content.transferTo(Channels.newOutputStream(channel));
                channel.force(true);
            }
            Files.move(draft, real, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
