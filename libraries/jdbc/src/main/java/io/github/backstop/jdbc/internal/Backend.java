// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.sql.SQLException;
import javax.sql.XAConnection;

/** Whatever in the database could still bring forth a branch that a scan does not list. */
public interface Backend {
    /** Nothing could, so an unlisted branch is finished. */
    Backend NONE = connection -> true;

    /** Nothing that Backstop can end, so it has to watch for the branch. */
    Backend UNKNOWN = connection -> false;

    /** Asks it to end, through another connection, and returns whether it had ended before. */
    boolean end(XAConnection connection) throws SQLException;
}
