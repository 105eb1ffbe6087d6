// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.text;

import io.github.backstop.formats.internal.TextCut;

/** Texts that somebody else wrote, of any length: the page asks for all of them every two seconds. */
public final class ShortText {

    /** In characters: a screenful, which holds the message of any exception that a human wrote. */
    public static final int LONGEST = 4000;

    private ShortText() {
    }

    /** The text, or its beginning with a mark that says how much there was. */
    public static String cut(String text) {
        if (text.length() <= LONGEST) {
            return text;
        }
        String start = TextCut.start(text, LONGEST);
        return start + " ... [cut here: " + (text.length() - start.length()) + " more characters]";
    }
}
