// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a user's file as UTF-8. */
final class TextFile {
    private TextFile() { }

    /** Returns the text without a byte order mark. */
    static String read(Path file, int largestMib) throws InvalidDescriptionException {
        String problem;
        try {
            if (Files.size(file) > (long) largestMib << 20) {
                problem = "is larger than the limit of " + largestMib + " MiB";
            } else {
                String text = Files.readString(file);
                if (text.indexOf('\0') < 0) {
                    return text.startsWith("\ufeff") ? text.substring(1) : text;
                }
                problem = "is UTF-16 or binary data. Save it as UTF-8";
            }
        } catch (NoSuchFileException e) {
            problem = "does not exist";
        } catch (AccessDeniedException e) {
            problem = "cannot be read: permission denied";
        } catch (CharacterCodingException e) {
            problem = "is in another encoding. Save it as UTF-8";
        } catch (IOException e) {
            problem = "cannot be read: " + e.getMessage();
        }
        throw new InvalidDescriptionException(new Problem(file, 0, problem));
    }
}
