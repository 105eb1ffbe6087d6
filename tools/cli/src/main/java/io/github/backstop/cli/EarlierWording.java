// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

/** Reads the facts that earlier consoles give only in sentences. No other class of this module does that. */
final class EarlierWording {

    private EarlierWording() { }

    /** Up to 0.7.0, no header tells a console's own failure from a proxy's. */
    static boolean isConsolesFailure(String answer) {
        return answer.contains("BSTP1600E") || answer.contains("The journal is unavailable");
    }

    /** A console up to 0.4.0 names no condition. */
    static boolean isRetrying(String reason) {
        return reason.startsWith("waiting at message");
    }
}
