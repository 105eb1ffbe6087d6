// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import java.util.List;

/** The texts of the corpus that people would write. */
public final class Words {
    /** Some have the same length, and one begins with another. */
    public static final List<String> CUSTOMERS = List.of("Müller", "Möller", "Müllerová", "订单公司", "檜山 籠池",
            "José 😀", "O'Brien & Sons", "EU\\north~2");

    private Words() {
    }
}
