// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.sql.SQLException;
import java.time.Duration;
import javax.sql.XAConnection;
import javax.sql.XADataSource;

/**
 * A login through any driver's data source.
 *
 * @param user empty for the user and password of the settings
 */
public record DriverLogin(String name, DriverSettings settings, String user, String password, DecisionFiles files,
                          Duration watch) implements Login {
    /** Opens a connection for the server. */
    public XAConnection open() throws SQLException {
        BranchCompleter.resume(this);
        CrashRecoveryGate gate = CrashRecoveryGate.forCaller(this);
        return gate.connect(() -> {
            XAConnection connection = connect();
            try {
                return new WrappedConnection(connection, this, gate);
            } catch (SQLException | RuntimeException e) {
                XaCalls.close(connection);
                throw e;
            }
        });
    }

    @Override
    public Account account() {
        return new Account(name, settings.address(), user.isEmpty() ? settings.user() : user);
    }

    @Override
    public XAConnection connect() throws SQLException {
        XADataSource driver = settings.driver();
        try {
            return TrialScans.observe(this,
                    () -> user.isEmpty() ? driver.getXAConnection() : driver.getXAConnection(user, password));
        } catch (SQLException | RuntimeException e) {
            throw settings.secrets(password).hide(e);
        }
    }

    @Override
    public String hide(String text) {
        return settings.secrets(password).hide(text);
    }

    @Override
    public String toString() {
        return account().toString();
    }
}
