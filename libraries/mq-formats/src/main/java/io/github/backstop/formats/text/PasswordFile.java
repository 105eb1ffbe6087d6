// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The file behind every command's {@code --password-file}. */
public final class PasswordFile {

    private static final TextFormat FORMAT = new TextFormat("a password file", TextFormat.MIB, 16_384, "", false);

    private PasswordFile() { }

    /** Returns the first line, with any spaces that it has; nothing if the file is empty. */
    public static Optional<String> read(Path file) throws IOException {
        try (TextReader reader = TextReader.open(file, FORMAT)) {
            return Optional.ofNullable(reader.readLine());
        }
    }
}
