// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

/**
 * Whether a port's deliveries may fail on one server. Only a commit there removes the doubt. The fleet's table has
 * these names, so they must not change.
 */
public enum Doubt {
    /** It has committed since its start and its last pause. */
    NONE,
    /** It is paused for failed deliveries. */
    PAUSED,
    /** It has committed nothing since its start or its last pause. */
    OPEN,
    /** The same, but no commit is to be expected: it has stopped, stood by, or run for long without a failure. */
    LAPSED;

    /** Returns NONE for a name that this release does not know. */
    static Doubt named(String name) {
        for (Doubt doubt : values()) {
            if (doubt.name().equals(name)) {
                return doubt;
            }
        }
        return NONE;
    }
}
