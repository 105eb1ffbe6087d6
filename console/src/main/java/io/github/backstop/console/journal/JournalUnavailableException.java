// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import java.util.Objects;

/** The journal's database cannot be opened or did not carry out a request. The message says why. */
public final class JournalUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    JournalUnavailableException(String reason) {
        super("The journal is unavailable: " + reason);
    }

    JournalUnavailableException(Exception cause) {
        // Further lines repeat the statement and its values.
        this(Objects.toString(cause.getMessage(), cause.toString()).lines().findFirst().orElse(""));
        initCause(cause);
    }
}
