// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.status;

/**
 * Why a port cannot read its queue. Both are Backstop's own clauses, which quote no exception.
 *
 * @param remedy empty if none is known
 */
public record Fault(String problem, String remedy) {

    public static final Fault NONE = new Fault("", "");

    public String text() {
        return remedy.isEmpty() ? problem : problem + "; " + remedy;
    }
}
