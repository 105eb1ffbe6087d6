// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The server's directory, whose files are copied when its process ends and put back for each next start. */
final class Disk {
    private static final List<String> OF_DECISIONS = List.of("jdbc", "transactions");

    final Path root;
    private final Map<String, String> withoutTimes = new HashMap<>();

    Disk(Path root) {
        this.root = root;
    }

    Map<File, String> read() {
        Map<File, String> contents = new HashMap<>();
        for (File file : files()) {
            try (InputStream in = new FileInputStream(file)) {
                contents.put(file, withoutTimes.computeIfAbsent(new String(in.readAllBytes(), StandardCharsets.UTF_8),
                        Disk::withoutTime));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return contents;
    }

    /** Leaves out when the file was written, so that equal states compare as equal. */
    private static String withoutTime(String text) {
        return text.replaceAll("(?m)^#.*\\R", "").replaceAll("(?m)^since=.*", "since=" + Instant.EPOCH);
    }

    void restore(Map<File, String> contents) throws IOException {
        for (File file : files()) {
            Files.delete(file.toPath());
        }
        for (Map.Entry<File, String> file : contents.entrySet()) {
            Files.writeString(file.getKey().toPath(), file.getValue());
        }
    }

    boolean hasDecisions() {
        return files().stream().anyMatch(file -> OF_DECISIONS.contains(file.getParentFile().getName()));
    }

    private List<File> files() {
        List<File> files = new ArrayList<>();
        collect(root.resolve("backstop").toFile(), files);
        return files;
    }

    private static void collect(File directory, List<File> files) {
        for (File file : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
            if (OF_DECISIONS.contains(file.getName())) {
                collect(file, files);
            } else {
                files.add(file);
            }
        }
    }
}
