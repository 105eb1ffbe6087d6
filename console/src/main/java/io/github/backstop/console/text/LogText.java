// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

/** Port names and user names come from a request: they must not be able to write log lines of their own. */
public final class LogText {

    private LogText() {
    }

    public static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
