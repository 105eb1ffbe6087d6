// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import java.util.List;
import java.util.stream.Collectors;

/**
 * How the server's configuration of a port differs from the settings in force.
 *
 * @param problem     why the port cannot use what is saved; usually empty
 * @param howToChange where this port's settings are changed, and what puts a change in force
 * @param restart     a valid name=value that needs a restart of the application; usually empty
 * @param dropped     sentences about saved properties that the server does not pass on; usually empty
 */
public record SavedSettings(List<SavedValue> changes, String problem, String howToChange, String restart,
        String dropped) {
    public SavedSettings(List<SavedValue> changes, String problem, String howToChange) {
        this(changes, problem, howToChange, "", "");
    }

    /** One value that is saved but not in force. The unit may be empty. */
    public record SavedValue(String name, String saved, String inForce, String unit) {

        public String text() {
            return name + "=" + saved + (saved.equals(inForce) ? " (only its source changes)"
                    : " in place of " + (inForce.isEmpty() ? "none" : inForce));
        }
    }

    /** Returns whether the port could not start with what is saved, not even after a restart of its application. */
    public boolean invalid() {
        return !problem.isEmpty() && restart.isEmpty();
    }

    /** Returns whether anything is saved that is not in force. */
    public boolean differs() {
        return !changes.isEmpty() || !problem.isEmpty();
    }

    /** Returns the changes in one line. */
    public String text() {
        return changes.stream().map(SavedValue::text).collect(Collectors.joining(", "));
    }
}
