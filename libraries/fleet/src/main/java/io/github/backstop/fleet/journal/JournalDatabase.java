// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Transactions on the journal's database. Only the writer's thread opens it, so requests fail fast in an outage. */
final class JournalDatabase {

    private static final Duration FIRST_OPEN = Duration.ofSeconds(30);

    /** Must neither commit nor close the connection. */
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    private final Store store;
    private final Migrations migrations;
    private final CountDownLatch tried = new CountDownLatch(1);
    private final long created = System.nanoTime();

    /** Null while the database is open. */
    private volatile Exception closedBy = new StoreException("its database is still being opened");

    JournalDatabase(Store store, Migrations migrations) {
        this.store = store;
        this.migrations = migrations;
    }

    /**
     * Commits the work, or rolls it back if it throws. Call it outside any JTA transaction.
     *
     * @throws JournalUnavailableException if the database is not open, and for every SQLException
     */
    <T> T transaction(Work<T> work) {
        requireOpen();
        try {
            return run(work);
        } catch (SQLException e) {
            throw new JournalUnavailableException(e);
        }
    }

    void requireOpen() {
        awaitFirstOpen();
        Exception reason = closedBy;
        if (reason != null) {
            throw new JournalUnavailableException(reason);
        }
    }

    /** Makes other servers wait at this call until the transaction ends. */
    void lock(Connection connection) throws SQLException {
        store.lock(connection);
    }

    private void awaitFirstOpen() {
        try {
            if (!tried.await(FIRST_OPEN.toNanos() - (System.nanoTime() - created), TimeUnit.NANOSECONDS)) {
                throw new JournalUnavailableException(store.name() + " does not answer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a transaction that excludes the same on other servers. */
    <T> T exclusively(Work<T> work) throws SQLException {
        return run(connection -> {
            store.lock(connection);
            migrations.supportedVersion(connection);
            return work.run(connection);
        });
    }

    /** Runs a transaction of the writer. */
    <T> T write(Work<T> work) throws SQLException {
        return run(connection -> {
            migrations.supportedVersion(connection); // another server may have been upgraded meanwhile
            return work.run(connection);
        });
    }

    private <T> T run(Work<T> work) throws SQLException {
        try (Connection connection = store.connect()) {
            connection.setAutoCommit(false);
            try {
                store.begin(connection);
                T result = work.run(connection);
                connection.commit();
                connection.setAutoCommit(true);
                return result;
            } catch (SQLException | RuntimeException | Error e) {
                rollBack(connection, e);
                throw e;
            }
        } catch (SQLException e) {
            store.failed(e);
            throw e;
        }
    }

    private static void rollBack(Connection connection, Throwable cause) {
        try {
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    /** Opens and migrates the database, or checks that an open one still answers and compacts it. */
    void open() throws SQLException {
        try {
            if (isOpen()) {
                run(migrations::supportedVersion);
                store.compact();
            } else {
                run(connection -> {
                    store.lock(connection);
                    migrations.apply(connection);
                    store.tune(connection);
                    return null;
                });
                closedBy = null;
            }
        } catch (SQLException | RuntimeException e) {
            close(e);
            throw e;
        } finally {
            tried.countDown();
        }
    }

    boolean isOpen() {
        return closedBy == null;
    }

    void close(Exception reason) {
        closedBy = reason;
        store.release();
    }

    String name() {
        return store.name();
    }
}
