// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import io.github.backstop.jdbc.internal.Backend;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.XAConnection;
import org.postgresql.core.BaseConnection;

/**
 * The database's process for a connection. It can outlive a broken connection, keep the locks of its transaction, and
 * still carry out a prepare that was on its way.
 */
record PostgresBackend(int pid, String started) implements Backend {
    /** With its start time, because a process id is used again. */
    private static final String STARTED = "extract(epoch from backend_start)::text";

    /** A pooler makes up the process id that it tells the driver. Its processes serve others too. */
    static Backend of(BaseConnection own) throws SQLException {
        int pid = own.getBackendPID();
        try (ResultSet row = own.execSQLQuery("select " + STARTED
                + " from pg_stat_activity where pid = pg_backend_pid() and pid = " + pid)) {
            String started = row.next() ? row.getString(1) : null;
            return started == null ? UNKNOWN : new PostgresBackend(pid, started);
        } catch (SQLException e) {
            if (SqlStates.isDenied(e)) {
                return UNKNOWN;
            }
            throw e;
        }
    }

    @Override
    public boolean end(XAConnection other) throws SQLException {
        try (Connection connection = other.getConnection(); PreparedStatement statement = connection.prepareStatement(
                "select pg_terminate_backend(pid) from pg_stat_activity where pid = ? and " + STARTED + " = ?")) {
            statement.setInt(1, pid);
            statement.setString(2, started);
            try (ResultSet row = statement.executeQuery()) {
                return !row.next();
            }
        } catch (SQLException e) {
            if (SqlStates.isDenied(e)) {
                return false;
            }
            throw e;
        }
    }
}
