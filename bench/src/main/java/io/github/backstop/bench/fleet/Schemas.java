// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.fleet;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.Context;
import javax.naming.spi.InitialContextFactory;
import javax.sql.DataSource;
import javax.sql.PooledConnection;
import org.postgresql.ds.PGConnectionPoolDataSource;

/** A PostgreSQL instance on the loopback address. JNDI has a data source for each schema, under the schema's name. */
final class Schemas implements AutoCloseable {
    private static final Map<String, DataSource> SOURCES = new ConcurrentHashMap<>();

    private final DatabaseServer postgres = DatabaseProduct.POSTGRESQL.create();

    /** Stands in for an application server's JNDI. */
    public static final class Names implements InitialContextFactory {
        @Override
        public Context getInitialContext(Hashtable<?, ?> environment) {
            return (Context) Proxy.newProxyInstance(Names.class.getClassLoader(), new Class<?>[] {Context.class},
                    (self, method, arguments) -> method.getName().equals("lookup") ? SOURCES.get(arguments[0]) : null);
        }
    }

    Schemas() throws IOException {
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, Names.class.getName());
    }

    /** Each thread keeps its connection, as a server's pool would. */
    DataSource createSchema(String name) throws SQLException {
        PGConnectionPoolDataSource driver = new PGConnectionPoolDataSource();
        driver.setUrl(postgres.product().url(postgres.port(), "postgres") + "?currentSchema=" + name);
        driver.setUser(DatabaseServer.USER);
        Map<Thread, PooledConnection> pool = new ConcurrentHashMap<>();
        DataSource source = (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {DataSource.class}, (self, method, arguments) -> {
                    if (!pool.containsKey(Thread.currentThread())) {
                        pool.put(Thread.currentThread(), driver.getPooledConnection());
                    }
                    return pool.get(Thread.currentThread()).getConnection();
                });
        try (Connection connection = source.getConnection()) {
            Sql.update(connection, "create schema " + name);
        }
        SOURCES.put(name, source);
        return source;
    }

    @Override
    public void close() throws IOException {
        System.clearProperty(Context.INITIAL_CONTEXT_FACTORY);
        postgres.close();
    }
}
