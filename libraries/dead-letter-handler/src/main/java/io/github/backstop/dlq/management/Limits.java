// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

/** Refuses a limit of 0, which is what a script passes if it has counted nothing, or has not set its variable. */
final class Limits {
    private Limits() {
    }

    static void requireCount(int most) {
        if (most == 0) {
            throw new IllegalArgumentException("a limit of 0 is refused; pass " + Integer.MAX_VALUE + " for all");
        }
    }

    static void requireRate(double perSecond) {
        if (perSecond == 0) {
            throw new IllegalArgumentException("a rate of 0 is refused; pass 1000000 for full speed");
        }
    }
}
