// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.util.regex.Pattern;

/** Keeps clients' text from forging the queue manager's log lines. It may not depend on the ports' {@code SafeText}. */
public final class ControlCharacters {

    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private ControlCharacters() { }

    /** Replaces each control, format and line separator character with a question mark. */
    public static String mask(String text) {
        return UNSAFE.matcher(text).replaceAll("?");
    }
}
