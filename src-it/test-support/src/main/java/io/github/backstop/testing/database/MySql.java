// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** The mysqld on the PATH, which ".ci/run databases" takes from conda-forge. Its XA statements are MariaDB's. */
public final class MySql extends DatabaseServer {
    /** Does not start it. */
    public MySql() throws IOException {
        super(DatabaseProduct.MARIADB);
        run(mysqld("--initialize-insecure"));
        Files.writeString(home.resolve("init.sql"), """
                create database if not exists %s;
                create user if not exists %s identified by '%s';
                grant all on *.* to %2$s with grant option;
                """.formatted(product().databaseName, USER, PASSWORD));
    }

    @Override
    List<String> command() {
        // the X protocol would listen on every address
        return mysqld("--mysqlx=OFF", "--bind-address=127.0.0.1", "--port=" + port(),
                "--socket=" + home.resolve("socket"), "--init-file=" + home.resolve("init.sql"));
    }

    @Override
    public Connection connect(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:mysql://127.0.0.1:" + port() + "/" + database, USER, PASSWORD);
    }

    @Override
    public List<String> prepared() throws SQLException {
        return sql("xa recover convert xid");
    }

    @Override
    public void setClerksPassword(String password) throws SQLException {
        sql("create user if not exists clerk");
        sql("alter user clerk identified by '" + password + "'");
        sql("grant select, insert, update, delete on " + product().databaseName + ".* to clerk");
    }

    @Override
    public void createDatabase(String name) throws SQLException {
        sql("create database " + name);
    }

    private List<String> mysqld(String... arguments) {
        return Stream.concat(Stream.of("mysqld", "--no-defaults", "--datadir=" + home.resolve("data"),
                "--user=" + System.getProperty("user.name"), "--skip-name-resolve", "--performance-schema=OFF"),
                Stream.of(arguments)).toList();
    }
}
