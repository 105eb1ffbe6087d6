// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import io.github.backstop.jdbc.internal.Account;
import io.github.backstop.jdbc.internal.Backend;
import io.github.backstop.jdbc.internal.DecisionFiles;
import io.github.backstop.jdbc.internal.Login;
import io.github.backstop.jdbc.internal.TrialScans;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import org.postgresql.core.BaseConnection;
import org.postgresql.xa.PGXAConnection;

/** How a connection reached its database, and where its decisions are saved. */
record PostgresLogin(String url, String user, String password, DecisionFiles files) implements Login {
    /** The last value in a URL applies. Without these a silent database would hold the retries for ever. */
    private static final String TIMEOUTS = "connectTimeout=10&socketTimeout=30";

    /** Its name is the URL without the parameters, which can hold secrets. */
    @Override
    public Account account() {
        return new Account(url.split("\\?", 2)[0], "", Objects.requireNonNullElse(user, ""));
    }

    @Override
    public XAConnection connect() throws SQLException {
        String limited = url + (url.contains("?") ? "&" : "?") + TIMEOUTS;
        return new PGXAConnection(TrialScans.observe(this, () -> DriverManager.getConnection(limited, user, password))
                .unwrap(BaseConnection.class));
    }

    @Override
    public Duration watch() {
        return DEFAULT_WATCH;
    }

    @Override
    public String hide(String text) {
        return text.replace(url, account().database());
    }

    /** A prepared branch belongs to no process, and a primary knows all of them before it accepts a connection. */
    @Override
    public Backend ofPreparedBranch() {
        return Backend.NONE;
    }

    /** A standby that lags does not list the branch either, but fails with another state. */
    @Override
    public boolean mayBeAbsent(XAException failure) {
        return SqlStates.isAbsent(failure);
    }

    @Override
    public String toString() {
        return account().toString();
    }
}
