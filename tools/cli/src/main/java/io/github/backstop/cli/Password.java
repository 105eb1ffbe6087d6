// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import io.github.backstop.formats.text.PasswordFile;
import io.github.backstop.formats.text.TextFileException;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;

/** From a file, or from who sits there: never from the command line, which everybody on the machine can read. */
final class Password {

    private Password() {
    }

    /**
     * @param file   whose first line it is; empty: it is asked for
     * @param prompt null where nobody sits
     */
    static String read(String file, String user, Console prompt) {
        if (!file.isEmpty()) {
            return firstLine("--password-file", Path.of(file));
        }
        if (prompt == null) {
            throw new UsageException("there is no terminal to ask for the password; use --password-file");
        }
        char[] typed = prompt.readPassword("Password of %s: ", user);
        if (typed == null) {
            throw new UsageException("no password was typed");
        }
        return new String(typed);
    }

    /** Returns the access token in a file. */
    static String token(String file) {
        String token = firstLine("--token-file", Path.of(file)).strip();
        if (!token.matches("[\\w.~+/-]++=*")) {
            throw new UsageException("--token-file " + file + " must hold the access token alone, without quotes");
        }
        return token;
    }

    private static String firstLine(String option, Path file) {
        try {
            return PasswordFile.read(file)
                    .orElseThrow(() -> new UsageException(option + " " + file + " is empty"));
        } catch (TextFileException refused) {
            throw new UsageException(option + " " + refused.getMessage(), refused);
        } catch (IOException unreadable) {
            throw new UsageException(option + " " + file + " cannot be read: " + unreadable, unreadable);
        }
    }
}
