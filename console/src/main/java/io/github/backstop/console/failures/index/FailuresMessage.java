// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.port.text.SafeText;
import java.lang.System.Logger.Level;

/** What the failed-message services log, apart from the audit. */
public enum FailuresMessage {
    INDEX_IN_MEMORY("BSTP0772W", "console: the index of failed messages cannot use a temporary file and is kept in "
            + "memory: %s"),
    UNEXPECTED("BSTP0773W", "console: %s failed unexpectedly: %s");

    private static final System.Logger LOG = System.getLogger("io.github.backstop.console");

    private final String id;
    private final String text;

    FailuresMessage(String id, String text) {
        this.id = id;
        this.text = text;
    }

    void log(Object value) {
        LOG.log(Level.WARNING, id + ' ' + text.formatted(SafeText.line(value)));
    }

    /** Returns what to tell the user of a background task's failure. Logs it unless it is an ordinary refusal. */
    public static String report(String task, Throwable failure) {
        if (failure instanceof PortRefusedException) {
            return failure.getMessage();
        }
        LOG.log(Level.WARNING, UNEXPECTED.id + ' ' + UNEXPECTED.text.formatted(task, SafeText.trace(failure)));
        return failure.toString();
    }
}
