// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.util.Locale;
import javax.transaction.xa.XAException;

/** What the transaction manager has decided for a branch. */
public enum Outcome {
    COMMIT, ROLLBACK;

    /** Returns how a database says that it has come to the same outcome by itself. */
    int heuristicCode() {
        return this == COMMIT ? XAException.XA_HEURCOM : XAException.XA_HEURRB;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
