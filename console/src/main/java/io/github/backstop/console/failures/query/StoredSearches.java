// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.SearchProgress;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.journal.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tables of searches and their matches. Each method throws while the database is down. */
final class StoredSearches {
    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration KEPT = Duration.ofHours(1);
    private static final String EXPIRED = "(state = 'RUNNING' and renewed_at <= " + Sql.ago(LEASE) + ")";
    private static final String SELECT = "select s.*, " + EXPIRED + " as expired, state <> 'RUNNING' and renewed_at > "
            + Sql.ago(KnownSearch.RESULT_KEPT) + " as recent from backstop_search s where ";

    record Row(SearchProgress progress, Requester requester, boolean isRecent, boolean expired) implements KnownSearch {
    }

    /** Names a message in the same way on every server. */
    record Match(String queueKey, String name) {
    }

    /** @param last the number of the last match, from which to go on */
    record News(Row row, List<Match> matches, long last) {
    }

    private final SharedDatabase database;

    StoredSearches(SharedDatabase database) {
        this.database = database;
    }

    Optional<Row> latest(String queryHash) {
        return database.transaction(connection -> first(connection, "query_hash = ?", queryHash));
    }

    Optional<Row> find(String id) {
        return database.transaction(connection -> first(connection, "id = ?", id));
    }

    private static Optional<Row> first(Connection connection, String condition, String value) throws SQLException {
        return Sql.query(connection, SELECT + condition + " order by started_at desc limit 1", row -> new Row(
                new SearchProgress(row.getString("id"), JobState.valueOf(row.getString("state")),
                        row.getLong("scanned"), row.getLong("total"), row.getString("problem")),
                new Requester(row.getString("user_name"), row.getBoolean("is_operator")), row.getBoolean("recent"),
                row.getBoolean("expired")), value).stream().findFirst();
    }

    void create(String id, String queryHash, Requester requester, String owner) {
        database.transaction(connection -> {
            Sql.update(connection, "delete from backstop_search where id in (select id from backstop_search where "
                    + "renewed_at < " + Sql.ago(KEPT) + " for update skip locked)");
            return Sql.update(connection, "insert into backstop_search (id, query_hash, user_name, is_operator, owner) "
                    + "values (?, ?, ?, ?, ?)", id, queryHash, requester.name(), requester.operator(), owner);
        });
    }

    /** Renews the lease, and returns false if the search was cancelled or is another server's now. */
    boolean publish(SearchProgress progress, List<Match> matches, String owner) {
        return database.transaction(connection -> {
            if (Sql.update(connection, "update backstop_search set state = ?, scanned = ?, total = ?, problem = ?, "
                    + "renewed_at = current_timestamp where id = ? and owner = ? and state = 'RUNNING'",
                    progress.state().name(), progress.scanned(), progress.total(), progress.problem(), progress.id(),
                    owner) == 0) {
                return false;
            }
            Sql.batch(connection, "insert into backstop_search_match (search, queue_key, name) values (?, ?, ?)",
                    matches.stream().map(match -> new Object[] {progress.id(), match.queueKey(), match.name()})
                            .toList());
            return true;
        });
    }

    /** Reads the row first, so that a search that has ended comes with all its matches. */
    Optional<News> since(String id, long last) {
        return database.transaction(connection -> {
            Optional<Row> row = first(connection, "id = ?", id);
            List<Map.Entry<Long, Match>> matches = Sql.query(connection, "select number, queue_key, name from "
                    + "backstop_search_match where search = ? and number > ? order by number",
                    match -> Map.entry(match.getLong(1), new Match(match.getString(2), match.getString(3))), id, last);
            // forgetFinished() may have taken the matches away in between
            return first(connection, "id = ?", id).flatMap(still -> row).map(found -> new News(found,
                    matches.stream().map(Map.Entry::getValue).toList(),
                    matches.isEmpty() ? last : matches.get(matches.size() - 1).getKey()));
        });
    }

    /** Returns false if another server was faster. */
    boolean takeOver(String id, String owner) {
        return update("update backstop_search set owner = ?, renewed_at = current_timestamp where id = ? and "
                + EXPIRED, owner, id);
    }

    void cancel(String id) {
        update("update backstop_search set state = 'CANCELLED', renewed_at = current_timestamp where id = ? "
                + "and state = 'RUNNING'", id);
    }

    void forgetFinished() {
        update("delete from backstop_search where state <> 'RUNNING'");
    }

    private boolean update(String sql, Object... values) {
        return database.transaction(connection -> Sql.update(connection, sql, values)) > 0;
    }
}
