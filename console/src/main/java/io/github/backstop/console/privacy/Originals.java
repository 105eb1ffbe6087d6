// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.privacy;

import io.github.backstop.common.privacy.Privacy;

/** Guards the actions that need a message exactly as it is. A masked export would be imported as a damaged message. */
public final class Originals {
    private Originals() {
    }

    /** Returns whether the pages may offer these actions. */
    public static boolean areAllowed() {
        return Privacy.ofThisServer().allowsOriginals();
    }

    /** Throws SecurityException if the privacy rules forbid it. */
    public static void require(String action) {
        if (!areAllowed()) {
            throw new MaskedException("Masking rules are active, so nobody may " + action + ". To let operators "
                    + "do so, add the line 'allow originals' to the file that " + Privacy.PROPERTY + " names.");
        }
    }

    /** @param hidden whether the action may concern a message of a port that the privacy file hides */
    public static void refuseIf(boolean hidden, String action) {
        if (hidden) {
            throw new MaskedException("A message may belong to a port that the privacy file hides, so nobody may "
                    + action + ".");
        }
    }
}
