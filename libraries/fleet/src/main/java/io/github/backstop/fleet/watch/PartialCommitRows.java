// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.platform.recovery.PartialCommits.Tally;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table of partial commits. A row waits for its report, and then holds back its server's next report. */
final class PartialCommitRows {
    private PartialCommitRows() {
    }

    static boolean isEmpty(Connection connection) throws SQLException {
        return Sql.query(connection, "select 1 from backstop_partial_commit limit 1", row -> true).isEmpty();
    }

    static void addWaiting(Connection connection, String server, List<Tally> tallies) throws SQLException {
        insert(connection, server, tallies, "null");
    }

    static void addReported(Connection connection, String server, List<Tally> tallies, Duration age)
            throws SQLException {
        insert(connection, server, tallies, Sql.ago(age));
    }

    private static void insert(Connection connection, String server, List<Tally> tallies, String reportedAt)
            throws SQLException {
        for (Tally tally : tallies) {
            Sql.update(connection, "insert into backstop_partial_commit (server, log_id, times, first_at, reported_at) "
                    + "values (?, ?, ?, ?, " + reportedAt + ")", server, tally.logId(), tally.count(), tally.first());
        }
    }

    static void removeReportsOlderThan(Connection connection, Duration age) throws SQLException {
        Sql.update(connection, "delete from backstop_partial_commit where reported_at < " + Sql.ago(age));
    }

    /** Returns the servers all of whose rows wait. */
    static List<String> dueServers(Connection connection) throws SQLException {
        return Sql.query(connection, "select server from backstop_partial_commit group by server "
                + "having count(reported_at) = 0 order by server", row -> row.getString("server"));
    }

    /** Marks a due server's rows as reported, and returns their sums. */
    static List<Tally> report(Connection connection, String server) throws SQLException {
        Sql.update(connection, "update backstop_partial_commit set reported_at = current_timestamp where server = ?",
                server);
        return Sql.query(connection, "select log_id, sum(times) as total, min(first_at) as earliest "
                + "from backstop_partial_commit where server = ? group by log_id order by log_id",
                row -> new Tally(row.getString("log_id"), row.getLong("total"),
                        Sql.instant(row, "earliest").orElseThrow()), server);
    }

    static Optional<Duration> ageOfLastReport(Connection connection, String server) throws SQLException {
        return Sql.query(connection, "select max(reported_at) as latest, current_timestamp as read_at "
                + "from backstop_partial_commit where server = ?", row -> {
                    Instant now = Sql.instant(row, "read_at").orElseThrow();
                    return Sql.instant(row, "latest").map(latest -> Duration.between(latest, now));
                }, server).get(0);
    }
}
