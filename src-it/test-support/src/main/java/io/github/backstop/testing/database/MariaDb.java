// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** From Debian's mariadb-server-core. */
final class MariaDb extends DatabaseServer {
    MariaDb() throws IOException {
        super(DatabaseProduct.MARIADB);
        run(program("mariadb-install-db", "--skip-test-db", "--force"));
        Files.writeString(home.resolve("init.sql"), """
                create database if not exists %s;
                grant all on *.* to %s identified by '%s' with grant option;
                """.formatted(product().databaseName, USER, PASSWORD));
    }

    @Override
    List<String> command() {
        return program("/usr/sbin/mariadbd", "--user=" + System.getProperty("user.name"), "--bind-address=127.0.0.1",
                "--port=" + port(), "--socket=" + home.resolve("socket"), "--init-file=" + home.resolve("init.sql"));
    }

    @Override
    public List<String> prepared() throws SQLException {
        return sql("xa recover format='SQL'");
    }

    @Override
    public void setClerksPassword(String password) throws SQLException {
        sql("grant all on " + product().databaseName + ".* to clerk identified by '" + password + "'");
    }

    @Override
    public void createDatabase(String name) throws SQLException {
        sql("create database " + name);
    }

    private List<String> program(String name, String... arguments) {
        return Stream.concat(Stream.of(name, "--no-defaults", "--datadir=" + home.resolve("data"),
                "--skip-name-resolve", "--innodb-log-file-size=8M"), Stream.of(arguments)).toList();
    }
}
