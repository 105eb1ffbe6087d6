// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAException.XA_RBBASE;
import static javax.transaction.xa.XAException.XA_RBCOMMFAIL;
import static javax.transaction.xa.XAException.XA_RBEND;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import javax.sql.StatementEvent;
import javax.sql.StatementEventListener;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/**
 * Any driver's connection. It believes a failure only if a scan on the same connection bears it out. It repeats the
 * driver's events as its own, because pools compare their source with the connection that they hold.
 */
final class WrappedConnection implements XAConnection, Session {
    /** Bad data, a constraint, a conflict between transactions, or an error that a trigger has raised. */
    private static final String REFUSAL_STATES = "(22|23|45|P0)...|4000[12]|40P01";

    private final XAConnection driver;
    private final XAResource driverResource;
    private final XAResource resource;
    private final Account account;
    private final List<ConnectionEventListener> connectionListeners = new CopyOnWriteArrayList<>();
    private final List<StatementEventListener> statementListeners = new CopyOnWriteArrayList<>();
    private final Events events = new Events();
    private volatile boolean aborted;

    WrappedConnection(XAConnection driver, Login login, CrashRecoveryGate gate) throws SQLException {
        this.driver = driver;
        account = login.account();
        driverResource = driver.getXAResource();
        resource = new CompletingResource(driverResource, this, login, gate);
        driver.addConnectionEventListener(events);
        UniqueNames.claim(this, account);
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    /** The driver's own, so that its vendor interfaces work and statements cost nothing more. */
    @Override
    public Connection getConnection() throws SQLException {
        if (aborted) {
            // not sooner, or the pool would destroy the connection in the middle of its transaction
            SQLException closed = new SQLNonTransientConnectionException(
                    account.database() + ": the connection was closed after an interrupted transaction", "08003");
            events.connectionErrorOccurred(new ConnectionEvent(this, closed));
            throw closed;
        }
        return driver.getConnection();
    }

    @Override
    public void close() throws SQLException {
        UniqueNames.release(this);
        driver.close();
    }

    @Override
    public boolean isLost(XAException failure, BranchId branch) {
        int code = failure.errorCode;
        // a driver that has reconnected by itself can scan, although the call is still on its way
        boolean claimsRefusal = (code >= XA_RBBASE && code <= XA_RBEND && code != XA_RBCOMMFAIL) || code == XAER_NOTA
                || XaCalls.isHeuristic(failure) || (code < 0 && failure.getCause() instanceof SQLException sql
                        && String.valueOf(sql.getSQLState()).matches(REFUSAL_STATES));
        return !claimsRefusal || isUnconfirmed(failure, branch);
    }

    @Override
    public boolean isUnconfirmed(XAException failure, BranchId branch) {
        try {
            return aborted || (XaCalls.scan(driverResource).contains(branch) && !XaCalls.isHeuristic(failure));
        } catch (XAException noAnswer) {
            return true;
        }
    }

    /** Only the codes, because any part of an unknown driver's text could quote a row. */
    @Override
    public String refusal(XAException failure) {
        return "XA code " + failure.errorCode + (failure.getCause() instanceof SQLException sql
                ? ", SQLSTATE " + sql.getSQLState() + ", vendor code " + sql.getErrorCode() : "");
    }

    @Override
    public Backend abort() {
        aborted = true;
        UniqueNames.release(this);
        XaCalls.close(driver);
        return Backend.UNKNOWN;
    }

    @Override
    public void addConnectionEventListener(ConnectionEventListener listener) {
        connectionListeners.add(listener);
    }

    @Override
    public void removeConnectionEventListener(ConnectionEventListener listener) {
        connectionListeners.remove(listener);
    }

    /** The driver is asked only now, because some refuse such listeners. */
    @Override
    public synchronized void addStatementEventListener(StatementEventListener listener) {
        if (statementListeners.isEmpty()) {
            driver.addStatementEventListener(events);
        }
        statementListeners.add(listener);
    }

    @Override
    public synchronized void removeStatementEventListener(StatementEventListener listener) {
        if (statementListeners.remove(listener) && statementListeners.isEmpty()) {
            driver.removeStatementEventListener(events);
        }
    }

    private final class Events implements ConnectionEventListener, StatementEventListener {
        @Override
        public void connectionClosed(ConnectionEvent event) {
            // a pool would take it for a connection that it can use again
            if (!aborted) {
                connectionListeners.forEach(listener -> listener.connectionClosed(own(event)));
            }
        }

        @Override
        public void connectionErrorOccurred(ConnectionEvent event) {
            FailureNotes.connectionLost(account, event.getSQLException());
            connectionListeners.forEach(listener -> listener.connectionErrorOccurred(own(event)));
        }

        @Override
        public void statementClosed(StatementEvent event) {
            statementListeners.forEach(listener -> listener.statementClosed(own(event)));
        }

        @Override
        public void statementErrorOccurred(StatementEvent event) {
            statementListeners.forEach(listener -> listener.statementErrorOccurred(own(event)));
        }

        private ConnectionEvent own(ConnectionEvent event) {
            return new ConnectionEvent(WrappedConnection.this, event.getSQLException());
        }

        private StatementEvent own(StatementEvent event) {
            return new StatementEvent(WrappedConnection.this, event.getStatement(), event.getSQLException());
        }
    }
}
