// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Runs statements with parameters that mean the same on H2 and PostgreSQL. */
public final class Sql {

    /** Reads the current row. */
    public interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    private Sql() { }

    public static <T> List<T> query(Connection connection, String sql, RowMapper<T> mapper, Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            List<T> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery()) {
                while (result.next()) {
                    rows.add(mapper.map(result));
                }
            }
            return rows;
        }
    }

    /** Returns the number of rows changed. */
    public static int update(Connection connection, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    /** Runs the statement once for each array of parameters. */
    public static void batch(Connection connection, String sql, List<Object[]> rows) throws SQLException {
        countedBatch(connection, sql, rows);
    }

    /** The same, and returns how many rows each run has changed. */
    public static int[] countedBatch(Connection connection, String sql, List<Object[]> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (Object[] row : rows) {
                bind(statement, row);
                statement.addBatch();
            }
            return statement.executeBatch();
        } catch (SQLException e) {
            // PostgreSQL's first exception quotes the values, and only the next one gives the reason.
            throw Objects.requireNonNullElse(e.getNextException(), e);
        }
    }

    /** Returns empty for SQL's null. */
    public static Optional<Instant> instant(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }

    /** Returns an expression for a past time by the database's clock, which is the only one that servers share. */
    public static String ago(Duration time) {
        return "(current_timestamp - interval '" + time.toSeconds() + "' second)";
    }

    /** Returns {@code ?, ?, ?} for a count of three. */
    public static String placeholders(int count) {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    public static <T> List<List<T>> partition(List<T> all, int size) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(from + size, all.size()))).toList();
    }

    static void execute(Connection connection, String script) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(script);
        }
    }

    private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i] instanceof String text) {
                statement.setString(i + 1, text.replace('\0', '\u2400')); // PostgreSQL cannot store NUL
            } else if (parameters[i] instanceof Instant instant) {
                statement.setObject(i + 1, instant.truncatedTo(ChronoUnit.MICROS).atOffset(ZoneOffset.UTC));
            } else {
                statement.setObject(i + 1, parameters[i]);
            }
        }
    }
}
