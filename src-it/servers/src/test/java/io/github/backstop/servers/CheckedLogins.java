// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** Makes an installation's queue manager check the password and grants of orders, and its database those of clerk. */
final class CheckedLogins {
    /** Begins each password, so that a search finds it however it is quoted. */
    static final String SECRET = "Secret7";

    private final Path mqUsers;
    private Installation shop;

    CheckedLogins(Path temporary) throws IOException {
        mqUsers = Files.createFile(temporary.resolve("users"));
    }

    Installation install(String name, Path zip, String storePassword) throws IOException, SQLException {
        shop = new Installation(name, zip, storePassword,
                EmbeddedQueueManager.named("QM1").user("tester", "unused", "mqm").users(mqUsers));
        // The first port and the test's client have no login.
        shop.queues().mqsc("""
                ALTER AUTHINFO(SYSTEM.DEFAULT.AUTHINFO.IDPWOS) AUTHTYPE(IDPWOS) CHCKCLNT(OPTIONAL)
                SET CHLAUTH(SYSTEM.DEF.SVRCONN) TYPE(ADDRESSMAP) ADDRESS('127.0.0.1') USERSRC(MAP) MCAUSER('tester')
                SET CHLAUTH(SYSTEM.DEF.SVRCONN) TYPE(BLOCKUSER) USERLIST('nobody')""");
        // The test's database asks only this user for a password.
        shop.database().execute("create user clerk; grant all on invoice to clerk");
        return shop;
    }

    /** Runs commands in a shell without variables, and returns their output, which must have no password. */
    String run(String script) {
        Command command = shop.freshShell(script);
        command.run();
        assertThat(command.text()).doesNotContain(SECRET);
        return command.text();
    }

    void setMqPassword(String password) {
        shop.freshShell("printf %s " + Installation.quoted(password) + " | bin/backstop qmgr --hash-password orders > "
                + Installation.quoted(mqUsers.toString())).run();
        shop.queues().mqsc("REFRESH SECURITY TYPE(CONNAUTH)");
    }

    void setDatabasePassword(String password) throws SQLException {
        shop.database().execute("alter user clerk password '" + password.replace("'", "''") + "'");
    }
}
