// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

/** Puts users' names into the commands that Backstop prints as a fix. */
public final class CommandWords {

    private CommandWords() { }

    /** Returns a name for the pool through which Payara would recover that resource. */
    public static String poolName(String resource) {
        return ("recovery " + resource).strip().replaceAll("[^\\w.]+", "-");
    }

    /** Quotes for a POSIX shell where that is needed. */
    public static String word(String text) {
        return text.matches("[\\w./=:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
