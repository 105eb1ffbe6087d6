// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.MBeanServer;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A PostgreSQL database for tests of several servers, empty at the start of each. Each server reaches it over a link
 * that a test can cut. Register it in a static field.
 */
public final class SharedPostgres implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback,
        AfterAllCallback {
    private final Map<String, FaultyStore> links = new ConcurrentHashMap<>();
    private DatabaseServer postgres;
    /** As on a server. Without a pool, PostgreSQL would start a process for each transaction. */
    private BasicDataSource pool;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        postgres = DatabaseProduct.POSTGRESQL.create();
        sql("alter database postgres set default_transaction_isolation = 'repeatable read'");
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        sql("drop schema public cascade; create schema public");
        pool = new BasicDataSource();
        pool.setUrl(url());
        pool.setMaxTotal(-1);
    }

    @Override
    public void afterEach(ExtensionContext context) throws SQLException {
        pool.close();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        postgres.close();
    }

    public DataSource dataSource() {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url());
        return source;
    }

    private String url() {
        return postgres.product().url(postgres.port(), "postgres") + "?user=" + DatabaseServer.USER;
    }

    public void start() {
        postgres.start();
    }

    public void stop() {
        postgres.stop("immediate");
    }

    /** Returns the journal of a server, once it is open. */
    public Journal journal(String server, MBeanServer jmx, Path directory) {
        Properties properties = new Properties();
        Map.of("serverName", server, "dataSource", "jdbc/journal", "directory", directory.resolve(server).toString())
                .forEach((name, value) -> properties.setProperty(JournalSettings.PREFIX + name, value));
        FaultyStore link = new FaultyStore(new PostgresStore("jdbc/journal", name -> pool));
        links.put(server, link);
        Journal journal = new Journal(JournalSettings.of(properties), link, jmx, Clock.systemUTC());
        await().until(journal::flush);
        return journal;
    }

    public void cut(String server, boolean down) {
        links.get(server).down.set(down);
    }

    /** Makes the server's next commit of an entry succeed, and its answer get lost. */
    public void loseAnswer(String server) {
        links.get(server).failAfterCommit.set(true);
    }

    public void sql(String script) {
        try (Connection connection = dataSource().getConnection()) {
            // the database's default is stricter, and would refuse to change a row that a server is changing
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            Sql.execute(connection, script);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
