// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** How much standard input a command sends. The console refuses more, so reading on would only fill the heap. */
enum InputLimit {
    IMPORT(8_000_000, "an import through the console; use 'backstop dlq import'"),
    EDITED_BODY(4 * 1024 * 1024, "an edited body; export and import the message");

    private final int bytes;
    private final String advice;

    InputLimit(int bytes, String advice) {
        this.bytes = bytes;
        this.advice = advice;
    }

    static InputLimit of(Verb verb) {
        return verb == Verb.EDIT_RESEND ? EDITED_BODY : IMPORT;
    }

    /** Returns nothing if the input is over the limit. */
    Optional<byte[]> read(InputStream in) {
        try {
            return Optional.of(in.readNBytes(bytes + 1)).filter(read -> read.length <= bytes);
        } catch (IOException unreadable) {
            throw new UsageException("the standard input cannot be read: " + unreadable);
        }
    }

    String refusal() {
        return "the standard input is longer than " + bytes + " bytes, the limit for " + advice;
    }
}
