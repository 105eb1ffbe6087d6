// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import java.util.List;

/** The texts of the corpus that people would write. */
public final class Words {
    /** Some have the same length, and one begins with another. */
    public static final List<String> CUSTOMERS = List.of("Adams", "Baker", "Clark", "Davis", "Adamson", "Evans");

    private Words() {
    }
}
