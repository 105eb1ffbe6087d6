// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.io.IOException;

/** A text file was refused. The message is one line for the user, with the file, the line number and the cause. */
public final class TextFileException extends IOException {

    TextFileException(String file, String cause) {
        super(file + ": " + cause);
    }

    TextFileException(String file, int line, String cause) {
        this(file + ", line " + line, cause);
    }
}
