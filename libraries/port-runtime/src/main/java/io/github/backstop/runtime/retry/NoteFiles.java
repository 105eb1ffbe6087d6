// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.common.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One small file for each message: the format's version 1, some values, the message's id and its fingerprint, each on a
 * line. Files are not forced to disk, because the operating system outlives the JVM.
 *
 * @param directory empty if nothing is kept
 */
record NoteFiles(Optional<Path> directory, String suffix, CrashNotes.Trouble trouble) {

    private static final String VERSION = "1";
    /** Older notes are deleted, because another server will have dealt with their messages. */
    private static final Duration KEPT = Duration.ofDays(7);
    private static final int LARGEST_FILE = 4096;

    /** @param reader gets all lines of each file, and returns false if they are damaged */
    void load(Predicate<List<String>> reader) {
        if (directory.isEmpty()) {
            return;
        }
        try (Stream<Path> files = Files.list(directory.get())) {
            files.filter(file -> file.toString().endsWith(suffix)).forEach(file -> read(file, reader));
        } catch (NoSuchFileException neverWritten) {
            // the usual case
        } catch (IOException e) {
            trouble.with(directory.get(), e);
        }
    }

    private void read(Path file, Predicate<List<String>> reader) {
        try {
            List<String> lines = Files.size(file) > LARGEST_FILE ? List.of()
                    : Files.readAllLines(file, StandardCharsets.ISO_8859_1);
            boolean old = Files.getLastModifiedTime(file).toInstant().plus(KEPT).isBefore(Instant.now());
            // A power failure can cut a file short. Its message then gets more tries, which is the safe side.
            if (old || lines.isEmpty() || !lines.get(0).equals(VERSION) || !reader.test(lines)) {
                Files.delete(file);
            }
        } catch (IOException e) {
            trouble.with(file, e);
        }
    }

    void write(MessageKey message, String... values) {
        if (directory.isEmpty()) {
            return;
        }
        List<String> lines = new ArrayList<>(List.of(VERSION));
        lines.addAll(List.of(values));
        lines.addAll(List.of(message.id(), message.fingerprint().text()));
        try {
            Files.createDirectories(directory.get());
            Files.write(file(message), lines, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            trouble.with(directory.get(), e);
        }
    }

    void delete(MessageKey message) {
        try {
            if (directory.isPresent()) {
                Files.deleteIfExists(file(message));
            }
        } catch (IOException e) {
            trouble.with(directory.get(), e);
        }
    }

    private Path file(MessageKey message) {
        return directory.orElseThrow().resolve(Sha256.hex(message.text()).substring(0, 32) + suffix);
    }
}
