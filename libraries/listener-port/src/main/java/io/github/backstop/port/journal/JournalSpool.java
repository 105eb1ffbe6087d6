// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import io.github.backstop.common.DurableFiles;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries unwritten journal entries across a restart. Each line of a file is one entry: its URL-encoded fields and a
 * full stop, separated by commas. The file's suffix holds the version of this format.
 */
public record JournalSpool(Path directory) {

    private static final long MAX_BYTES = 32L << 20;
    private static final long BLOCK = 4096;
    private static final String SUFFIX = ".spool1";
    private static final String END = ",.";

    /** The directory must exist. */
    public void write(List<List<String>> entries) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        String lines = entries.stream().map(entry -> encode(entry) + "\n").collect(Collectors.joining());
        DurableFiles.write(directory.resolve(UUID.randomUUID() + SUFFIX),
                Files.createTempFile(directory, "entries-", ".tmp"),
                out -> out.write(lines.getBytes(StandardCharsets.UTF_8)));
    }

    /** Removes the files and passes on their entries. A damaged line becomes an entry without fields. */
    public void drain(Consumer<List<String>> entries) throws IOException {
        for (Path file : files()) {
            List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
            if (Files.deleteIfExists(file)) { // else another server with this directory took it
                lines.stream().filter(line -> !line.isBlank()).map(String::strip).map(JournalSpool::decode)
                        .forEach(entries);
            }
        }
    }

    /** Bounds the files where the console has been removed for good. */
    boolean hasRoom() throws IOException {
        return Files.isDirectory(directory)
                && files().stream().mapToLong(file -> BLOCK + file.toFile().length()).sum() < MAX_BYTES;
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX)).toList();
        }
    }

    private static String encode(List<String> fields) {
        return fields.stream().map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", "", END));
    }

    private static List<String> decode(String line) {
        if (!line.endsWith(END)) {
            return List.of();
        }
        try {
            return Stream.of(line.substring(0, line.length() - END.length()).split(",", -1))
                    .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8)).toList();
        } catch (IllegalArgumentException damaged) {
            return List.of();
        }
    }
}
