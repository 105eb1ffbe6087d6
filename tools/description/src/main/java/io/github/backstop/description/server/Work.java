// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All that one installation, or its way back, asks of a server.
 *
 * @param changes first the removals, in the reverse order of their kinds, and then the others in that order
 * @param objects what the server has afterwards
 * @param variables the value of each variable of the file, by name; empty on a way back, which stores none
 * @param changedVariables those that the server may lack, or have with another value. They call for a restart.
 * @param restart whether the server must be restarted, or started
 */
public record Work(List<Change> changes, List<ServerObject> objects, Map<String, String> variables,
        Set<String> changedVariables, boolean restart) {

    /** The variable with the password of the console's user {@code operator}. Without a value there is no such user. */
    public static final String OPERATOR_PASSWORD = "OPERATOR_PASSWORD";

    @Override
    public String toString() {
        return changes.size() + " changes, and the variables " + changedVariables;
    }
}
