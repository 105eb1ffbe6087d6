// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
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
    volatile Error error;
    volatile String refusal = "connection refused";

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
        Error thrown = error;
        if (thrown != null) {
            throw thrown;
        }
        if (down.get()) {
            throw new SQLException(refusal);
        }
        return losingAnswers(real.connect());
    }

    /** Only the commit of an entry fails, because other threads commit all the time. */
    private Connection losingAnswers(Connection connection) {
        AtomicBoolean hasEntry = new AtomicBoolean();
        InvocationHandler handler = (proxy, method, arguments) -> {
            Object result;
            try {
                result = method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (method.getName().equals("prepareStatement")
                    && arguments[0].toString().startsWith("insert into backstop_entry")) {
                hasEntry.set(true);
            } else if (method.getName().equals("commit") && hasEntry.get() && failAfterCommit.getAndSet(false)) {
                throw new SQLException("connection reset");
            }
            return result;
        };
        return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class},
                handler);
    }

    @Override
    public void failed(SQLException failure) {
        real.failed(failure);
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
    public void tune(Connection connection) throws SQLException {
        real.tune(connection);
    }

    @Override
    public void compact() throws SQLException {
        real.compact();
    }

    @Override
    public void release() {
        real.release();
    }
}
