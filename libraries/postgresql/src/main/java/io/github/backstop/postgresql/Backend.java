// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.core.BaseConnection;

/**
 * The database's process for a connection. It can outlive a broken connection, keep the locks of its transaction, and
 * still carry out a prepare that was on its way.
 */
interface Backend {
    /** For a branch that is known to be prepared, and so belongs to no process. */
    Backend NONE = (connection, sinceFailure) -> true;

    /** Behind a connection pooler, or after a restart of this server: all that can be done is to give it time. */
    Backend UNKNOWN = (connection, sinceFailure) -> sinceFailure.toSeconds() >= 10;

    /** With its start time, because a process id is used again. */
    String STARTED = "extract(epoch from backend_start)::text";

    /** Asks the process to end, and returns whether it had ended before. */
    boolean end(Connection connection, Duration sinceFailure) throws SQLException;

    /** A pooler makes up the process id that it tells the driver. Its processes serve others too. */
    static Backend of(BaseConnection own) throws SQLException {
        int pid = own.getBackendPID();
        try (ResultSet row = own.execSQLQuery("select " + STARTED
                + " from pg_stat_activity where pid = pg_backend_pid() and pid = " + pid)) {
            String started = row.next() ? row.getString(1) : null;
            return started == null ? UNKNOWN
                    : (connection, sinceFailure) -> terminate(connection, pid, started, sinceFailure);
        } catch (SQLException e) {
            if (SqlStates.isDenied(e)) {
                return UNKNOWN;
            }
            throw e;
        }
    }

    private static boolean terminate(Connection connection, int pid, String started, Duration sinceFailure)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
                "select pg_terminate_backend(pid) from pg_stat_activity where pid = ? and " + STARTED + " = ?")) {
            statement.setInt(1, pid);
            statement.setString(2, started);
            try (ResultSet row = statement.executeQuery()) {
                return !row.next();
            }
        } catch (SQLException e) {
            if (SqlStates.isDenied(e)) {
                return UNKNOWN.end(connection, sinceFailure);
            }
            throw e;
        }
    }
}
