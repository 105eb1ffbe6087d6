// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries unwritten entries across a restart. Each line is one entry: its URL-encoded fields and a full stop, separated
 * by commas. Ports that close after the console write the same format.
 */
record Spool(Path directory) {

    private static final String END = ",.";

    void write(Collection<PendingEntry> entries) {
        try {
            PrivateDirectory.create(directory);
            if (entries.isEmpty()) {
                return;
            }
            Path file = Files.createTempFile(directory, "entries-", ".tmp");
            Files.write(file, entries.stream().map(Spool::encode).toList());
            Files.move(file, file.resolveSibling(UUID.randomUUID() + ".spool1"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!entries.isEmpty()) {
                JournalMessage.SPOOL_FAILED.log(directory, e);
            }
        }
    }

    /** Removes and returns the entries, oldest first. Damaged ones, and those beyond the limit, count as dropped. */
    List<PendingEntry> take(int limit, Runnable dropped) {
        List<PendingEntry> entries = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return entries;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.spool1")) {
            for (Path file : files) {
                List<PendingEntry> read = new ArrayList<>();
                try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                    lines.filter(line -> !line.isBlank()).forEach(line -> decode(line.strip())
                            .filter(entry -> entries.size() + read.size() < limit).ifPresentOrElse(read::add, dropped));
                }
                if (Files.deleteIfExists(file)) { // else another server with this directory took it
                    entries.addAll(read);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            JournalMessage.SPOOL_FAILED.log(directory, e);
        }
        entries.sort(Comparator.comparing(PendingEntry::at));
        return entries;
    }

    private static String encode(PendingEntry entry) {
        return entry.fields().stream().map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", "", END));
    }

    private static Optional<PendingEntry> decode(String line) {
        if (!line.endsWith(END)) {
            return Optional.empty();
        }
        try {
            return PendingEntry.parse(Stream.of(line.substring(0, line.length() - END.length()).split(",", -1))
                    .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8)).toArray(String[]::new));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }
}
