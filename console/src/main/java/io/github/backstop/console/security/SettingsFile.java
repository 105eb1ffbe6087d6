// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Reads a small file that the administrator has written. */
final class SettingsFile {
    private SettingsFile() {
    }

    static String read(Path file, int maxBytes, String commentMarks) throws IOException {
        try {
            return TextReader.readString(file,
                    new TextFormat("a file of the console", maxBytes, maxBytes, commentMarks, false));
        } catch (FileSystemException unreadable) {
            throw new IOException("it cannot be read (" + unreadable + ")", unreadable);
        }
    }
}
