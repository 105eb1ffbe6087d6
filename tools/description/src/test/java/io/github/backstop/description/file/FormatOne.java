// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The stored files of format 1. */
final class FormatOne {
    private FormatOne() { }

    static String text(String name) throws IOException {
        try (InputStream in = FormatOne.class.getResourceAsStream("format-1/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Copies both files, and returns the description's. */
    static Path copyTo(Path directory) throws IOException {
        Files.writeString(directory.resolve(SecretsFile.NAME), text(SecretsFile.NAME));
        return Files.writeString(directory.resolve(DescriptionFile.NAME), text(DescriptionFile.NAME));
    }
}
