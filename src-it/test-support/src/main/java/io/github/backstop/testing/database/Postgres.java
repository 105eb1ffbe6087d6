// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Debian's PostgreSQL, or the one whose bin directory is in the system property chaos.postgres. */
final class Postgres extends DatabaseServer {
    /** PostgreSQL refuses to run as root. */
    private static final List<String> AS_OWNER = "root".equals(System.getProperty("user.name"))
            ? List.of("runuser", "-u", "postgres", "--") : List.of();

    Postgres() throws IOException {
        super(DatabaseProduct.POSTGRESQL);
        if (!AS_OWNER.isEmpty()) {
            Files.setOwner(home,
                    home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        run(program("initdb", "--username=" + USER, "--auth=trust", "--no-sync", "--locale=C", "--encoding=UTF8"));
        Path access = home.resolve("data/pg_hba.conf");
        Files.writeString(access, "host all clerk 127.0.0.1/32 md5\n" + Files.readString(access));
    }

    @Override
    List<String> command() {
        return program("postgres", "-h", "127.0.0.1", "-p" + port(), "-k", "", "-F", "--max_prepared_transactions=200");
    }

    @Override
    void end(Process running, boolean orderly) {
        run(program("pg_ctl", "stop", "--mode=" + (orderly ? "fast" : "immediate")));
    }

    @Override
    public List<String> prepared() throws SQLException {
        return sql("select gid from pg_prepared_xacts");
    }

    @Override
    public void setClerksPassword(String password) throws SQLException {
        sql((sql("select 1 from pg_roles where rolname = 'clerk'").isEmpty() ? "create" : "alter")
                + " user clerk password '" + password + "'; grant all on booking to clerk");
    }

    @Override
    public void createDatabase(String name) throws SQLException {
        sql("create database " + name);
    }

    private static List<String> program(String name, String... arguments) {
        // Debian keeps the programs off the PATH
        String given = System.getProperty("chaos.postgres");
        String program = given != null ? Path.of(given, name).toString()
                : Stream.ofNullable(new File("/usr/lib/postgresql").listFiles()).flatMap(Stream::of)
                        .map(version -> new File(version, "bin/" + name)).filter(File::exists).map(File::getPath)
                        .max(Comparator.naturalOrder()).orElse(name);
        return Stream.of(AS_OWNER, List.of(program, "-D", "data"), List.of(arguments)).flatMap(List::stream).toList();
    }
}
