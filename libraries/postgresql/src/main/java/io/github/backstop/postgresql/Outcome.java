// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.util.Locale;

/** What the transaction manager has decided for a branch. */
enum Outcome {
    COMMIT, ROLLBACK;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
