// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.postgresql.core.BaseConnection;

/**
 * Decides the vote of a connection's branches whose application has caught a failure. After a failed statement
 * PostgreSQL rolls back in place of a prepare or commit, and reports no error. That is right only if nothing else was
 * written, as when a bean drops a duplicate by inserting its id first.
 */
record CaughtFailures(BaseConnection physical, XAResource driver, ConnectionWatch watch) {
    /**
     * A change of a table keeps its lock until the transaction ends, however the statement came to make it. The failed
     * statement's locks went with its savepoint, except for those of sequences.
     */
    private static final String WRITE_LOCKS = """
            select 1 from pg_catalog.pg_locks l left join pg_catalog.pg_class c on c.oid = l.relation
            where l.pid = pg_catalog.pg_backend_pid() and l.locktype in ('relation', 'object')
              and l.mode not in ('AccessShareLock', 'RowShareLock', 'SIReadLock') and c.relkind is distinct from 'S'""";

    /**
     * Returns whether the branch has work to commit. If not, it has been rolled back, and has lost no more than its
     * only statement.
     *
     * @throws XAException if it must not commit; as after any refusal, the caller must see to the rollback
     */
    boolean mayCommit(Xid xid) throws XAException {
        if (!watch.isInBranch(xid)) {
            return true;
        }
        BranchWork work = watch.work();
        if (watch.isAborted()) {
            BranchWork.Failure failure = work.failure().orElseThrow(() -> refusal(stateOfUnseenFailure()));
            if (watch.mayHaveRunAStatement() || !isHarmless(failure)) {
                throw refusal(failure.sqlState());
            }
            driver.rollback(xid);
            return false;
        }
        // Nothing is lost now. But a bean that has written before it meets its id would do that for each duplicate.
        Optional<BranchWork.Failure> undone = work.undoneFailure();
        if (undone.isPresent() && (!isHarmless(undone.get()) || holdsWriteLock(undone.get()))) {
            throw refusal(undone.get().sqlState());
        }
        return true;
    }

    private boolean isHarmless(BranchWork.Failure failure) {
        return !watch.work().mayHaveWritten() && !SqlStates.isConflict(failure.sqlState())
                && isOneStatement(failure.sql());
    }

    /** As the driver has split the text. */
    private boolean isOneStatement(String sql) {
        try {
            return physical.getQueryExecutor().createSimpleQuery(sql).getSubqueries() == null;
        } catch (SQLException unreadable) {
            return false;
        }
    }

    private boolean holdsWriteLock(BranchWork.Failure failure) throws XAException {
        try (ResultSet locks = physical.execSQLQuery(WRITE_LOCKS)) {
            return locks.next();
        } catch (SQLException unknown) {
            XAException refusal = refusal(failure.sqlState());
            refusal.addSuppressed(unknown);
            throw refusal;
        }
    }

    /** The driver gives the first failure as the cause of each later one. */
    private String stateOfUnseenFailure() {
        try {
            physical.execSQLQuery("select 1").close();
            return SqlStates.IN_FAILED_TRANSACTION;
        } catch (SQLException e) {
            return SqlStates.of(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    /** The caught failure is not attached, because it can quote a row and would hide the cure as the root cause. */
    private static XAException refusal(String state) {
        XAException refusal = new XAException(XAException.XA_RBROLLBACK);
        refusal.initCause(new SQLException("the application caught an SQL failure (SQLSTATE " + state + "), but "
                + "on PostgreSQL that undoes the whole transaction; rethrow it, or avoid it with ON CONFLICT DO "
                + "NOTHING", state));
        return refusal;
    }
}
