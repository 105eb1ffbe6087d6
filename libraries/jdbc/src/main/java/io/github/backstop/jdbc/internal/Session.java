// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import javax.transaction.xa.XAException;

/** One connection to the database, which judges the failures of the calls on it. */
public interface Session {
    /** Returns whether the failure is anything but the database's own, final refusal. */
    boolean isLost(XAException failure, BranchId branch);

    /** Returns whether the branch may still be prepared after this failure to commit it or roll it back. */
    boolean isUnconfirmed(XAException failure, BranchId branch);

    /** Describes why the database refused to prepare, without quoting a row. */
    String refusal(XAException failure);

    /** Closes the connection, so that another can finish its branch. Returns what may live on in the database. */
    Backend abort();
}
