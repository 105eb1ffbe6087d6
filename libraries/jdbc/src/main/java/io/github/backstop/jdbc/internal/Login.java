// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.sql.SQLException;
import java.time.Duration;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;

/** How to reach a database again, and where its decisions are saved. The defaults suit any driver. */
public interface Login {
    Duration DEFAULT_WATCH = Duration.ofMinutes(10);

    Account account();

    DecisionFiles files();

    /** Opens a connection of the driver's own. */
    XAConnection connect() throws SQLException;

    /** Returns how long a decision is kept while the database does not list its branch. */
    Duration watch();

    /** Returns the text without passwords. */
    String hide(String text);

    /** Returns what could hide a branch that is known to have been prepared, such as a failover. */
    default Backend ofPreparedBranch() {
        return Backend.UNKNOWN;
    }

    /** Returns whether this failure to finish a branch is consistent with a scan that did not list it. */
    default boolean mayBeAbsent(XAException failure) {
        return true;
    }

    /** Describes a failure for the log. */
    default String reason(Throwable failure) {
        if (failure instanceof XAException xa) {
            return hide(xa.getCause() == null ? xa + " (XA code " + xa.errorCode + ")" : xa.getCause().toString());
        }
        return hide(failure.toString());
    }
}
