// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

/**
 * What keeps a port from its work, and what helps. Both are Backstop's own clauses, which quote no exception.
 *
 * @param remedy empty if none is known. An alert is sent again when the step before its first semicolon changes, so
 *               that must have no count, time or address.
 */
public record Fault(String problem, String remedy) {

    public static final Fault NONE = new Fault("", "");

    public boolean isKnown() {
        return !problem.isEmpty();
    }

    public String text() {
        return remedy.isEmpty() ? problem : problem + "; " + remedy;
    }
}
