// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.MBeanServer;

/** A PostgreSQL database for tests of several servers. Each server reaches it over a link that a test can cut. */
public final class SharedPostgres {
    private final PostgresServer postgres;
    private final Map<String, FaultyStore> links = new ConcurrentHashMap<>();

    public SharedPostgres(Path home) throws IOException, InterruptedException {
        postgres = new PostgresServer(home);
        postgres.start();
    }

    public void start() throws IOException, InterruptedException {
        postgres.start();
    }

    public void stop() throws IOException, InterruptedException {
        postgres.stop();
    }

    public void empty() {
        sql("drop schema public cascade; create schema public");
    }

    /** Returns the journal of a server, once it is open. */
    public Journal journal(String server, MBeanServer jmx, Path directory) {
        Properties properties = new Properties();
        Map.of("serverName", server, "dataSource", "jdbc/journal", "directory", directory.resolve(server).toString())
                .forEach((name, value) -> properties.setProperty(JournalSettings.PREFIX + name, value));
        FaultyStore link = new FaultyStore(new PostgresStore("jdbc/journal", name -> postgres.dataSource()));
        links.put(server, link);
        Journal journal = new Journal(JournalSettings.of(properties), link, jmx, Clock.systemUTC());
        await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).until(journal::flush);
        return journal;
    }

    public void cut(String server, boolean down) {
        links.get(server).down.set(down);
    }

    /** Makes the server's next durable commit succeed, and its answer get lost. */
    public void loseAnswer(String server) {
        links.get(server).failAfterCommit.set(true);
    }

    public void sql(String script) {
        try (Connection connection = postgres.dataSource().getConnection()) {
            Sql.execute(connection, script);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
