// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What outageDetection does with a port. Texts are empty unless it is paused.
 *
 * @param nextAttempt ISO-8601; empty while an attempt is running
 * @param outages     pauses since the application started
 * @param detail      why the last attempt could not connect; empty if it could
 */
public record PauseView(boolean paused, String since, String cause, String nextAttempt, long outages, String detail) {

    private static final Pattern CLASS_NAME = Pattern.compile("[\\w$]+(?:\\.[\\w$]+)+(?=[: ]|$)");

    /** Returns the class that the cause starts with, or "none" for a rollback without an exception. */
    public String exceptionClass() {
        Matcher name = CLASS_NAME.matcher(cause);
        return name.lookingAt() ? name.group() : "none";
    }
}
