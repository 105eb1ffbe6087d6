// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.port.explain.Warning;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Something that can harm a good message, or that could not be checked.
 *
 * @param rule    the name of a {@link Rule} or of a {@link Warning.Kind}; empty for what was not checked
 * @param subject such as {@code port LP.ORDERS}
 * @param text    what would happen
 * @param remedy  the setting or command that mends it
 * @param cause   the exception behind it, which may quote a message; or empty
 */
public record Finding(Severity severity, String rule, String subject, String text, String remedy, String cause)
        implements RefusedPrepares.Gap {

    private static final Pattern MQSC = Pattern.compile(
            "(?:ALTER|DEFINE) (?:QMGR|(?:QLOCAL|CHANNEL)\\('[^']*'\\))(?: [A-Z]+\\([^)]*\\))+");

    /** The worst comes first. */
    public enum Severity {
        /** A good message can be lost or doubled, or the port cannot start. */
        ERROR,
        /** A good message can be backed out, reordered, held or read by others. */
        WARNING,
        /** Worth knowing, and usually intended. */
        NOTE,
        UNCHECKED
    }

    public Finding(Severity severity, String rule, String subject, String text, String remedy) {
        this(severity, rule, subject, text, remedy, "");
    }

    public Finding because(String exception) {
        return new Finding(severity, rule, subject, text, remedy, exception);
    }

    public static Finding unchecked(String subject, String what, String remedy) {
        return new Finding(Severity.UNCHECKED, "", subject, what, remedy);
    }

    /** Returns the commands for the queue manager that the finding names. A refusal has them in its text. */
    public List<String> mqsc() {
        return MQSC.matcher(text + "; " + remedy).results().map(MatchResult::group).toList();
    }

    /** The adapter and the console share no class, so a finding crosses JMX as strings. */
    public String[] toRow() {
        return new String[] {severity.name(), rule, subject, text, remedy, cause};
    }

    public static Finding ofRow(String[] row) {
        return new Finding(Severity.valueOf(row[0]), row[1], row[2], row[3], row[4], row.length > 5 ? row[5] : "");
    }
}
