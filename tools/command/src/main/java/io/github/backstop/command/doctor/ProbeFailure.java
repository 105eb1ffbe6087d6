// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

/** The queue manager did not behave as Backstop needs. The message says what it did. */
final class ProbeFailure extends Exception {
    private static final long serialVersionUID = 1L;

    ProbeFailure(String observed) {
        super(observed);
    }

    static void unless(boolean expected, String otherwise) throws ProbeFailure {
        if (!expected) {
            throw new ProbeFailure(otherwise);
        }
    }
}
