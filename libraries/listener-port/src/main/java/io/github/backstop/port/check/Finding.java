// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.explain.Warning;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that can harm a good message, or that could not be checked.
 *
 * @param rule    the name of a {@link Rule} or of a {@link Warning.Kind}; empty for what was not checked
 * @param subject such as {@code port LP.ORDERS}
 * @param problem the heading of its rule; empty for what was not checked
 * @param text    the particulars, and then their effect
 * @param fix     the setting or command that mends it
 * @param cause   the exception behind it, which may quote a message; or empty
 */
public record Finding(Severity severity, String rule, String subject, String problem, String text, Remedy fix,
        String cause) implements RefusedPrepares.Gap {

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

    @Override
    public String remedy() {
        return fix.line();
    }

    public Finding because(String exception) {
        return new Finding(severity, rule, subject, problem, text, fix, exception);
    }

    public static Finding unchecked(String subject, String what, String remedy) {
        return unchecked(subject, what, Remedy.of(remedy));
    }

    public static Finding unchecked(String subject, String what, Remedy remedy) {
        return new Finding(Severity.UNCHECKED, "", subject, "", what, remedy, "");
    }

    /** The adapter and the console share no class, so a finding crosses JMX as strings. */
    public String[] toRow() {
        return Stream.concat(Stream.of(severity.name(), rule, subject, problem, text, cause), fix.toRow().stream())
                .toArray(String[]::new);
    }

    public static Finding ofRow(String[] row) {
        return new Finding(Severity.valueOf(row[0]), row[1], row[2], row[3], row[4],
                Remedy.ofRow(List.of(row).subList(6, row.length)), row[5]);
    }
}
