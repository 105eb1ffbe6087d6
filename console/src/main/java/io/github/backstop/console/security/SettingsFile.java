// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a small file of UTF-8. */
final class SettingsFile {

    private SettingsFile() {
    }

    static String read(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new IOException("it is larger than " + maxBytes + " bytes");
            }
            String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.indexOf('\0') >= 0) {
                throw new CharacterCodingException();
            }
            return text.replace("\ufeff", "");
        } catch (CharacterCodingException other) {
            throw new IOException("it is not UTF-8 text", other);
        } catch (FileSystemException unreadable) {
            throw new IOException("it cannot be read (" + unreadable + ")", unreadable);
        }
    }
}
