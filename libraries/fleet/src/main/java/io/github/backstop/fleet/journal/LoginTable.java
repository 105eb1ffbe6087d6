// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;

/**
 * The console's logins, for all servers that share the database. Each method throws
 * {@link JournalUnavailableException} while the database is down.
 */
public final class LoginTable {

    /**
     * @param content encrypted with a key that only the user's cookie has
     * @param version rises with each change
     */
    public record Row(String id, String content, long version, Instant expires) { }

    private final JournalDatabase database;

    LoginTable(JournalDatabase database) {
        this.database = database;
    }

    public Optional<Row> find(String id) {
        return database.transaction(connection -> Sql.query(connection, "select * from backstop_login where id = ?",
                row -> new Row(id, row.getString("content"), row.getLong("version"),
                        row.getObject("expires_at", OffsetDateTime.class).toInstant()), id).stream().findFirst());
    }

    /** Also deletes the logins that have expired. Safe to repeat. */
    public void add(Row row, Instant now) {
        database.transaction(connection -> {
            Sql.update(connection, "delete from backstop_login where id = ? or expires_at < ?", row.id(), now);
            return Sql.update(connection, "insert into backstop_login values (?, ?, ?, ?)", row.id(), row.content(),
                    row.version(), row.expires());
        });
    }

    /** Returns false if the login has ended, or already has this version or a later one. */
    public boolean update(Row row) {
        return database.transaction(connection -> Sql.update(connection,
                "update backstop_login set content = ?, version = ?, expires_at = ? where id = ? and version < ?",
                row.content(), row.version(), row.expires(), row.id(), row.version())) == 1;
    }

    public void remove(String id) {
        database.transaction(connection -> Sql.update(connection, "delete from backstop_login where id = ?", id));
    }
}
