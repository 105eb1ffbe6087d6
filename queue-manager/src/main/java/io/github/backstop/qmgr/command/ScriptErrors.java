// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import io.github.backstop.formats.internal.TextCut;
import io.github.backstop.formats.text.ControlCharacters;
import java.util.ArrayList;
import java.util.List;

/** Collects the errors of scripts, so that one run reports them all. */
final class ScriptErrors {

    /** A file with more is not MQSC. */
    private static final int MAX_LISTED = 1000;
    private static final int MAX_LENGTH = 1000;

    private final List<String> listed = new ArrayList<>();
    private MqscException first;
    private int count;

    /** Keeps a script's control characters and overlong words out of logs and terminals. */
    static String printable(String text) {
        return ControlCharacters.mask(TextCut.after(text, MAX_LENGTH));
    }

    void add(MqscException error) {
        if (first == null) {
            first = error;
        }
        if (++count <= MAX_LISTED) {
            listed.add(printable(error.getMessage()));
        }
    }

    void throwIfAny() {
        if (first != null) {
            throw new MqscException(first, String.join("\n", listed)
                    + (count > MAX_LISTED ? "\nand " + (count - MAX_LISTED) + " more errors" : ""));
        }
    }
}
