// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import io.github.backstop.platform.PoolDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Sees every attempt to log in, and keeps a {@link TrialScan} for each database and user. */
public final class TrialScans {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
    private static final Map<Key, TrialScan> BY_USER = new ConcurrentHashMap<>();
    /** For a pool whose user is not among its properties, as with a security domain. */
    private static final Map<String, TrialScan> LATEST = new ConcurrentHashMap<>();

    private record Key(String database, String user) { }

    public interface Connector<T> {
        T connect() throws SQLException;
    }

    private TrialScans() { }

    /** Connects, and notes whether the login has worked. */
    public static <T> T observe(Login login, Connector<T> connector) throws SQLException {
        TrialScan scan = of(login.account());
        try {
            T connection = connector.connect();
            scan.loginWorked(login);
            return connection;
        } catch (SQLException e) {
            scan.loginFailed(login, e);
            throw e;
        }
    }

    private static TrialScan of(Account account) {
        Key key = new Key(PoolDatabase.comparable(account.database()), account.user());
        if (BY_USER.putIfAbsent(key, new TrialScan(System::nanoTime, TIME_LIMIT)) == null) {
            DefinedDataSources.warn(account);
        }
        TrialScan scan = BY_USER.get(key);
        LATEST.put(key.database(), scan);
        return scan;
    }

    static Optional<TrialScan> find(String database, String user) {
        return Optional.ofNullable(
                BY_USER.getOrDefault(new Key(database, user), user.isEmpty() ? LATEST.get(database) : null));
    }
}
