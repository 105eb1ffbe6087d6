// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derby's network server, from derbynet and derbytools on the test's class path. */
final class Derby extends DatabaseServer {
    private static final String CONTROL = "org.apache.derby.drda.NetworkServerControl";

    Derby() throws IOException {
        super(DatabaseProduct.DERBY);
        Files.write(home.resolve("derby.properties"), List.of("derby.connection.requireAuthentication=true",
                "derby.authentication.provider=BUILTIN", "derby.user." + USER + "=" + PASSWORD));
    }

    @Override
    List<String> command() {
        return control("start");
    }

    @Override
    void end(Process running, boolean orderly) {
        if (orderly) {
            run(Stream.concat(control("shutdown").stream(), Stream.of("-user", USER, "-password", PASSWORD)).toList());
        } else {
            running.destroyForcibly();
        }
    }

    @Override
    public Connection connect(String database) throws SQLException {
        return super.connect(database + ";create=true");
    }

    /** Also those that are only ended, because Derby keeps them and their locks too. */
    @Override
    public List<String> prepared() throws SQLException {
        return sql("select status || ' ' || global_xid from syscs_diag.transaction_table where global_xid is not null");
    }

    @Override
    public void setClerksPassword(String password) throws SQLException {
        sql("call syscs_util.syscs_set_database_property('derby.user.clerk', '" + password + "')");
        if (sql("select 1 from sys.sysschemas where schemaname = 'CLERK'").isEmpty()) {
            sql("create synonym clerk.booking for " + USER + ".booking");
        }
    }

    @Override
    public void createDatabase(String name) throws SQLException {
        connect(name).close();
    }

    private List<String> control(String verb) {
        String jars = Stream.of(CONTROL, product().xaClass, "org.apache.derby.iapi.jdbc.AutoloadedDriver",
                        "org.apache.derby.shared.api.DerbyModuleAPI").map(name -> jarOf(name).toString())
                .collect(Collectors.joining(File.pathSeparator));
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC", "-cp", jars, CONTROL, verb, "-h", "127.0.0.1", "-p", Integer.toString(port()));
    }
}
