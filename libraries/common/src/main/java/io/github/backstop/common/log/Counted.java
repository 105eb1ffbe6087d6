// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

/** A number with its noun, in the singular or the plural. */
public final class Counted {
    private Counted() { }

    public static String messages(long number) {
        return number + (number == 1 ? " message" : " messages");
    }
}
