// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.management.MBeanServerFactory;

/**
 * A shared database in memory, with the real tables and a clock that the test sets. Opening it takes longer than a
 * whole simulation, so one serves many.
 */
public final class SimulatedDatabase implements AutoCloseable {

    /** What lies between one server and the database. Either call may wait, or throw to fail the transaction. */
    public interface Link {
        default void beforeTransaction() throws SQLException { }

        default void afterCommit() throws SQLException { }

        Instant databaseTime();
    }

    private static final Link DIRECT = Instant::now;

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID()
            + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH;QUERY_CACHE_SIZE=100";
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
    private final ThreadLocal<Integer> openTransactions = ThreadLocal.withInitial(() -> 0);
    private final List<Client> clients = new ArrayList<>();
    private final Path directory;
    private final Client administrator;
    private final List<String> jobTables;

    /** One server's journal. */
    public final class Client implements Store {
        private final Journal journal;
        private volatile Link link = DIRECT;

        private Client(String server) {
            // The audit is off, so that the journal's own thread, which runs in real time, has nothing to write.
            journal = new Journal(new JournalSettings(false, "simulated", directory.resolve(server), false,
                    Duration.ofDays(30), 1000, server), this, MBeanServerFactory.newMBeanServer(), Clock.systemUTC());
            await().until(journal::flush);
        }

        public Journal through(Link newLink) {
            link = newLink;
            return journal;
        }

        @Override
        public String name() {
            return "simulated";
        }

        @Override
        public Connection connect() throws SQLException {
            Link used = Thread.currentThread().getName().equals("backstop-journal") ? DIRECT : link;
            if (!isInTransaction()) {
                used.beforeTransaction();
            }
            Connection pooled = idle.poll();
            Connection real = pooled == null ? H2Loader.driver().connect(url, new Properties()) : pooled;
            Sql.update(real, "set @now = ?", used.databaseTime());
            openTransactions.set(openTransactions.get() + 1);
            return lend(real, used);
        }
    }

    public SimulatedDatabase(Path directory) {
        this.directory = directory;
        administrator = client("administrator");
        jobTables = administer(connection -> Sql.query(connection, "select table_name from information_schema.tables "
                + "where table_name like 'backstop_job%'", row -> row.getString(1)));
        onEachJobTable("create table saved_%1$s as select * from %1$s");
        administer(connection -> Sql.update(connection,
                "alter table backstop_job alter column renewed_at set default current_timestamp")); // the virtual one
    }

    public Client client(String server) {
        Client client = new Client(server);
        clients.add(client);
        return client;
    }

    /** No other task may run meanwhile, because it could wait for this one's locks. */
    public boolean isInTransaction() {
        return openTransactions.get() > 0;
    }

    private Connection lend(Connection real, Link link) {
        return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                    switch (method.getName()) {
                        case "close" -> {
                            idle.push(real);
                            openTransactions.set(openTransactions.get() - 1);
                            if (!isInTransaction()) {
                                link.afterCommit();
                            }
                            return null;
                        }
                        case "prepareStatement" -> arguments[0] = withVirtualClock((String) arguments[0]);
                        default -> { }
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static String withVirtualClock(String sql) {
        return sql.replace("current_timestamp", "cast(@now as timestamp with time zone)");
    }

    /** Removes all jobs and their backup. */
    public void clear() {
        onEachJobTable("delete from %1$s");
        backUp();
    }

    public void backUp() {
        onEachJobTable("delete from saved_%1$s", "insert into saved_%1$s select * from %1$s");
    }

    public void restore() {
        onEachJobTable("delete from %1$s", "insert into %1$s select * from saved_%1$s");
    }

    private void onEachJobTable(String... statements) {
        administer(connection -> {
            for (String table : jobTables) {
                for (String statement : statements) {
                    Sql.update(connection, statement.formatted(table));
                }
            }
            return null;
        });
    }

    private <T> T administer(SharedDatabase.Work<T> work) {
        return administrator.journal.database().transaction(work);
    }

    @Override
    public void close() throws SQLException {
        clients.forEach(client -> client.journal.close());
        for (Connection connection : idle) {
            connection.close();
        }
    }
}
