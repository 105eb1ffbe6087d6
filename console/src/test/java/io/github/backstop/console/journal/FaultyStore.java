// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/** A real store that can hang, refuse connections, or fail after a commit. */
final class FaultyStore implements Store {

    final ReentrantLock hang = new ReentrantLock();
    final AtomicBoolean down = new AtomicBoolean();
    final AtomicBoolean failAfterCommit = new AtomicBoolean();
    final AtomicInteger connections = new AtomicInteger();

    private final Store real;

    FaultyStore(Store real) {
        this.real = real;
    }

    @Override
    public String name() {
        return real.name();
    }

    @Override
    public Connection connect() throws SQLException {
        hang.lock();
        hang.unlock();
        connections.incrementAndGet();
        if (down.get()) {
            throw new SQLException("connection refused");
        }
        return real.connect();
    }

    @Override
    public void begin(Connection connection) throws SQLException {
        real.begin(connection);
    }

    @Override
    public void lock(Connection connection) throws SQLException {
        real.lock(connection);
    }

    @Override
    public void checkpoint() throws SQLException {
        if (failAfterCommit.getAndSet(false)) {
            throw new SQLException("connection reset");
        }
        real.checkpoint();
    }

    @Override
    public void release() {
        real.release();
    }
}
