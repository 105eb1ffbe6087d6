// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

/** Puts users' names into the commands that Backstop prints as a fix, or writes into a script. */
public final class CommandWords {

    private CommandWords() { }

    /** Returns a name for the pool through which Payara would recover that resource. */
    public static String poolName(String resource) {
        return ("recovery " + resource).strip().replaceAll("[^\\w.]+", "-");
    }

    /** Quotes for a POSIX shell where that is needed. */
    public static String word(String text) {
        return text.matches("[\\w./=:-]+") ? text : quoted(text);
    }

    /** Always quotes for a POSIX shell. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Undoes {@link #quoted}, for what stands between the outer quotes. */
    public static String unescaped(String inner) {
        return inner.replace("'\\''", "'");
    }

    /** Returns the line of a POSIX shell that sets a variable for its child processes. */
    public static String export(String name, String value) {
        return "export " + name + "=" + quoted(value);
    }
}
