// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

/** A file is damaged, or is not what its name says; the message begins with file and line. */
public final class UnreadableInputException extends Exception {
    private static final long serialVersionUID = 1L;

    public UnreadableInputException(String message) {
        super(message);
    }

    public UnreadableInputException(Source source, String message) {
        super(source + ": " + message);
    }
}
