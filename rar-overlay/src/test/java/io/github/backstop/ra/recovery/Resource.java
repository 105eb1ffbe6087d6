// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.jdbc.internal.BranchId;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A model of a queue manager, database or broker that holds one branch of the transaction. */
final class Resource {
    enum Kind { QUEUE_MANAGER, DATABASE, BROKER }

    enum Branch { ABSENT, RUNNING, PREPARED, COMMITTED }

    enum Health { UP, DOWN, REFUSES_SCANS }

    /**
     * What outlives the server's process.
     *
     * @param logged  whether the server's log says that the branch is still to be committed
     * @param mayWait whether the next recovery has a reason to wait for this resource
     */
    record State(Kind kind, Branch branch, Health health, boolean logged, boolean mayWait) {
        State healed() {
            return new State(kind, branch, Health.UP, logged, mayWait);
        }
    }

    final Kind kind;
    final String name;
    final Xid xid;
    final boolean mayWait;
    Branch branch;
    Health health;
    boolean logged;
    boolean askedToPrepare;
    boolean toldOutcome;

    private final ServerRun run;
    private int outages;
    /** A fault can be over before the next attempt. Otherwise it lasts until time has passed. */
    private boolean mayBeBrief;

    Resource(int number, State state, ServerRun run) {
        this.run = run;
        kind = state.kind();
        name = kind.name() + number;
        xid = new BranchId(number, "AQ==", "AQ==");
        branch = state.branch();
        health = state.health();
        logged = state.logged();
        mayWait = state.mayWait();
    }

    State state(boolean nextMayWait) {
        return new State(kind, withoutConnection(), health, logged, nextMayWait);
    }

    List<Object> wholeState() {
        return List.of(state(run.manager.needsGate() && (mayWait || askedToPrepare)), branch,
                askedToPrepare && !toldOutcome, health != Health.UP && mayBeBrief);
    }

    private Branch withoutConnection() {
        return branch == Branch.RUNNING ? Branch.ABSENT : branch;
    }

    boolean isOpen() {
        return branch == Branch.RUNNING || branch == Branch.PREPARED;
    }

    void heal() {
        run.note(name + " is healed");
        health = Health.UP;
    }

    Connection connect() throws XAException {
        mayHeal(Health.DOWN);
        mayFail(Health.DOWN, "before a connect");
        if (health == Health.DOWN) {
            throw failure();
        }
        return new Connection();
    }

    private void mayHeal(Health fault) {
        if (health == fault && mayBeBrief) {
            mayBeBrief = false;
            if (run.choices.maybe()) {
                heal();
            }
        }
    }

    private void mayFail(Health fault, String when) {
        if (kind != Kind.BROKER && health != Health.DOWN && health != fault
                && run.outage(this, name + " " + fault + " " + when)) {
            health = fault;
            mayBeBrief = true;
            if (fault == Health.DOWN) {
                outages++;
                branch = withoutConnection();
            }
        }
    }

    /** IBM's client and PostgreSQL's driver give this code for a broken connection, and MySQL's for a refused scan. */
    private static XAException failure() {
        return new XAException(XAException.XAER_RMERR);
    }

    final class Connection implements XAResource {
        private final int outagesBefore = outages;
        private boolean closed;
        private boolean ownsBranch;

        void close() {
            closed = true;
            if (ownsBranch) {
                branch = withoutConnection();
            }
        }

        boolean isAlive() {
            return !closed && outagesBefore == outages;
        }

        private void step(String when) throws XAException {
            if (isAlive()) {
                mayFail(Health.DOWN, when);
            }
            run.mayBeKilled(when + " of " + name);
            if (!isAlive()) {
                throw failure();
            }
        }

        private void change(String call, Branch next, Branch... from) throws XAException {
            step("before " + call);
            if (!List.of(from).contains(branch)) {
                throw new XAException(XAException.XAER_NOTA);
            }
            branch = next;
            step("after " + call);
        }

        @Override
        public void start(Xid id, int flags) throws XAException {
            step("before start");
            ownsBranch = true;
            branch = Branch.RUNNING;
        }

        @Override
        public void end(Xid id, int flags) throws XAException {
            step("before end");
        }

        @Override
        public int prepare(Xid id) throws XAException {
            change("prepare", Branch.PREPARED, Branch.RUNNING);
            return XA_OK;
        }

        @Override
        public void commit(Xid id, boolean onePhase) throws XAException {
            change("commit", Branch.COMMITTED, Branch.PREPARED);
        }

        @Override
        public void rollback(Xid id) throws XAException {
            change("rollback", Branch.ABSENT, Branch.RUNNING, Branch.PREPARED);
        }

        @Override
        public Xid[] recover(int flags) throws XAException {
            if ((flags & TMSTARTRSCAN) == 0) {
                return new Xid[0];
            }
            step("before a scan");
            mayHeal(Health.REFUSES_SCANS);
            mayFail(Health.REFUSES_SCANS, "from now on");
            if (health != Health.UP) {
                throw failure();
            }
            return branch == Branch.PREPARED ? new Xid[] {xid} : new Xid[0];
        }

        @Override
        public void forget(Xid id) throws XAException {
            throw new XAException(XAException.XAER_NOTA);
        }

        @Override
        public boolean isSameRM(XAResource other) {
            return false;
        }

        @Override
        public int getTransactionTimeout() {
            return 0;
        }

        @Override
        public boolean setTransactionTimeout(int seconds) {
            return false;
        }
    }
}
