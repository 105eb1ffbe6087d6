// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;

/**
 * The console's logins, for all servers that share the database. Each method throws
 * {@link JournalUnavailableException} while the database is down.
 *
 * <p>The table is created on first use and has no schema version, because an earlier release refuses a database with a
 * later version, and servers are upgraded one at a time.
 */
public final class LoginTable {

    /**
     * @param content encrypted with a key that only the user's cookie has
     * @param version rises with each change
     */
    public record Row(String id, String content, long version, Instant expires) { }

    private final JournalDatabase database;
    private volatile boolean created;

    LoginTable(JournalDatabase database) {
        this.database = database;
    }

    public Optional<Row> find(String id) {
        return run(connection -> Sql.query(connection, "select * from backstop_login where id = ?",
                row -> new Row(id, row.getString("content"), row.getLong("version"),
                        row.getObject("expires_at", OffsetDateTime.class).toInstant()), id).stream().findFirst());
    }

    /** Also deletes the logins that have expired. Safe to repeat. */
    public void add(Row row, Instant now) {
        run(connection -> {
            Sql.update(connection, "delete from backstop_login where id = ? or expires_at < ?", row.id(), now);
            return Sql.update(connection, "insert into backstop_login values (?, ?, ?, ?)", row.id(), row.content(),
                    row.version(), row.expires());
        });
    }

    /** Returns false if the login has ended, or already has this version or a later one. */
    public boolean update(Row row) {
        return run(connection -> Sql.update(connection,
                "update backstop_login set content = ?, version = ?, expires_at = ? where id = ? and version < ?",
                row.content(), row.version(), row.expires(), row.id(), row.version())) == 1;
    }

    public void remove(String id) {
        run(connection -> Sql.update(connection, "delete from backstop_login where id = ?", id));
    }

    private <T> T run(JournalDatabase.Work<T> work) {
        try {
            if (!created) {
                create();
            }
            return database.transaction(work);
        } catch (JournalUnavailableException down) {
            created = false; // it may come back empty
            throw down;
        }
    }

    private void create() {
        database.transaction(connection -> null); // fails fast while the database is closed
        try {
            database.exclusively(connection -> {
                Sql.execute(connection, "create table if not exists backstop_login (id varchar primary key, content "
                        + "varchar not null, version bigint not null, expires_at timestamp with time zone not null)");
                return null;
            });
        } catch (SQLException e) {
            throw new JournalUnavailableException(e);
        }
        created = true;
    }
}
