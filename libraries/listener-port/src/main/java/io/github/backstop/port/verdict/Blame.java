// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.verdict;

/** Whose fault a failed delivery is. */
public enum Blame {
    /** The message's: the failure counts towards the limits. */
    MESSAGE,
    /** The message's, and a retry is pointless: the cause is listed in {@code poisonExceptions}. */
    POISON,
    /** The environment's: the failure counts for nothing, and the port pauses. */
    ENVIRONMENT,
    /** Not yet known: other messages decide. */
    UNKNOWN;

    public boolean isOnMessage() {
        return this == MESSAGE || this == POISON;
    }
}
