// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import io.github.backstop.common.DurableFiles;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Temporary files for channel tables that are narrowed to one address. IBM's JMS client takes a table only as the text
 * of a URL, and reads it again for each session, so a file stays until the JVM ends. Only this user can read them.
 */
final class TableCopies {
    private static final int LONGEST_LABEL = 80;

    // guarded by the class
    private static Path directory;

    private TableCopies() { }

    /** The label goes into the file's name, which IBM's error messages quote. Equal tables share a file. */
    static synchronized URL of(String label, String json) throws IOException {
        if (directory == null || !Files.isDirectory(directory)) {
            directory = Files.createTempDirectory("backstop-ccdt");
            directory.toFile().deleteOnExit();
        }
        byte[] content = json.getBytes(StandardCharsets.UTF_8);
        String name = label.replaceAll("[^A-Za-z0-9.]+", "-");
        Path file = directory.resolve(name.substring(0, Math.min(name.length(), LONGEST_LABEL))
                + UUID.nameUUIDFromBytes(content) + ".json");
        if (!Files.exists(file)) {
            DurableFiles.write(file, directory.resolve("draft"), out -> out.write(content));
            file.toFile().deleteOnExit();
        }
        return file.toUri().toURL();
    }
}
