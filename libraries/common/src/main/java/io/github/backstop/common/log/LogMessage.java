// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

import java.lang.System.Logger.Level;

/** A line for the log. An id that ends in I makes it information, any other a warning. */
public record LogMessage(System.Logger logger, String id, String pattern) {

    public static LogMessage ofConsole(String id, String pattern) {
        return new LogMessage(System.getLogger("io.github.backstop.console"), id, pattern);
    }

    public String text(Object... facts) {
        return String.format(pattern, facts);
    }

    public void log(Object... facts) {
        logger.log(id.endsWith("I") ? Level.INFO : Level.WARNING, () -> id + ' ' + SafeText.line(text(facts)));
    }
}
