// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.io.IOException;
import java.util.Locale;

/** The databases that tests can start. A module that uses one needs its driver. */
public enum DatabaseProduct {
    POSTGRESQL("org.postgresql.xa.PGXADataSource", "postgres", "PREPARE TRANSACTION", "COMMIT PREPARED",
            "ROLLBACK PREPARED"),
    MARIADB("org.mariadb.jdbc.MariaDbDataSource", "books", "XA PREPARE", "XA COMMIT", "XA ROLLBACK"),
    /** Its requests are DRDA's SYNCTYPE parameter: length, code point and value. */
    DERBY("org.apache.derby.jdbc.ClientXADataSource", "books", "\0\5\21\207\1", "\0\5\21\207\3", "\0\5\21\207\4");

    public final String xaClass;
    public final String databaseName;
    /** What the driver sends for each step, read as ISO 8859-1. */
    public final String prepare;
    public final String commit;
    public final String rollback;

    DatabaseProduct(String xaClass, String databaseName, String prepare, String commit, String rollback) {
        this.xaClass = xaClass;
        this.databaseName = databaseName;
        this.prepare = prepare;
        this.commit = commit;
        this.rollback = rollback;
    }

    /** Creates an instance and starts it. */
    public DatabaseServer create() throws IOException {
        DatabaseServer server = switch (this) {
            case POSTGRESQL -> new Postgres();
            case MARIADB -> new MariaDb();
            case DERBY -> new Derby();
        };
        server.start();
        return server;
    }

    /** MariaDB's driver demands TLS by default, and the tests' relays must read its requests. */
    public String url(int port, String database) {
        return "jdbc:" + this + "://127.0.0.1:" + port + "/" + database + (this == MARIADB ? "?sslMode=disable" : "");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
