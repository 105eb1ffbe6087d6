// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import static io.github.backstop.jdbc.internal.XaCalls.call;
import static io.github.backstop.jdbc.internal.XaCalls.unavailable;
import static javax.transaction.xa.XAException.XAER_INVAL;
import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAException.XAER_PROTO;

import io.github.backstop.platform.recovery.PartialCommits;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** The driver's resource, which hands an unconfirmed outcome to the completer. */
public final class CompletingResource implements XAResource {
    private final XAResource driver;
    private final Session session;
    private final Login login;
    private final Account account;
    private final String database;
    private final CrashRecoveryGate gate;
    private final BranchCompleter completer;

    /** The branch that runs in this connection's session, until it is prepared or ended. */
    private volatile BranchId running;
    /** The branch that this connection prepared last. No earlier run can have saved a commit for it. */
    private volatile BranchId lastPrepared;
    /** The branch that has nothing to roll back: it could not start, as on a dead connection, or it was refused. */
    private volatile BranchId gone;
    /** The rollback that began when the running branch lost its connection. */
    private volatile Completion abandoned;
    /** The branch whose one-phase commit may or may not have arrived. */
    private volatile BranchId undetermined;
    /** What the database listed for the server's last scan. */
    private volatile Set<BranchId> recovered = Set.of();

    public CompletingResource(XAResource driver, Session session, Login login, CrashRecoveryGate gate)
            throws SQLException {
        this.driver = driver;
        this.session = session;
        this.login = login;
        this.gate = gate;
        account = login.account();
        database = account.database();
        completer = BranchCompleter.of(login, true);
        gate.connected(driver);
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        BranchId branch = branch(xid);
        try {
            call(() -> driver.start(xid, flags));
        } catch (XAException e) {
            if (flags == TMNOFLAGS) {
                gone = branch;
                FailureNotes.unreachable(account, e);
            }
            throw e;
        }
        gone = null;
        if (flags == TMNOFLAGS) {
            FailureNotes.branchStarted(account);
        }
        // The server commits on the connection that started the branch, so ignore joins.
        if ((flags & TMJOIN) == 0) {
            running = branch;
        }
    }

    /** Liberty sends no rollback after a failed end, and some databases keep an ended branch without its connection. */
    @Override
    public void end(Xid xid, int flags) throws XAException {
        try {
            call(() -> driver.end(xid, flags));
        } catch (XAException e) {
            BranchId branch = branch(xid);
            throw branch.equals(running) && session.isUnconfirmed(e, branch) ? lost("end", branch, e) : e;
        }
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        BranchId branch = branch(xid);
        Optional<XAException> refusal = DefinedDataSources.refusal(account);
        if (refusal.isPresent()) {
            LogMessage.NOT_PREPARED.log(database, branch, refusal.get().getMessage());
            endRefused(xid, branch, refusal.get());
            throw refusal.get();
        }
        gate.preparing(branch);
        try {
            int vote = vote(xid, branch);
            if (vote == XA_RDONLY) {
                gate.settled(branch);
            }
            return vote;
        } catch (XAException e) {
            throw gate.failed(branch, e);
        }
    }

    /** A failed prepare is a vote against, so rolling back is no guess. Not every server asks for it. */
    private int vote(Xid xid, BranchId branch) throws XAException {
        try {
            lastPrepared = branch;
            int vote = driver.prepare(xid);
            running = null;
            if (vote == XAResource.XA_OK) {
                UndecidedBranches.add(branch, account, this);
            }
            return vote;
        } catch (RuntimeException e) {
            throw lost("prepare", branch, e);
        } catch (XAException e) {
            if (session.isLost(e, branch)) {
                throw lost("prepare", branch, e);
            }
            // Payara reports only that the transaction was rolled back
            LogMessage.NOT_PREPARED.log(database, branch, session.refusal(e));
            endRefused(xid, branch, e);
            throw e;
        }
    }

    /** A server need not roll back a refused branch, but PostgreSQL's driver starts no other until someone has. */
    private void endRefused(Xid xid, BranchId branch, XAException refusal) {
        FailureNotes.refused(account, refusal);
        if (!branch.equals(running) || XaCalls.isHeuristic(refusal)) {
            return;
        }
        try {
            call(() -> driver.rollback(xid));
        } catch (XAException e) {
            // most drivers have forgotten the branch, and say so
            if (e.errorCode != XAER_NOTA && session.isUnconfirmed(e, branch)) {
                abandon("rollback", branch, e);
                return;
            }
        }
        running = null;
        gone = branch;
        gate.settled(branch);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        BranchId branch = branch(xid);
        if (!onePhase) {
            UndecidedBranches.remove(branch);
            gate.ending(branch, () -> commitPrepared(xid, branch));
            return;
        }
        try {
            call(() -> driver.commit(xid, true));
            running = null;
        } catch (XAException e) {
            if (!session.isLost(e, branch)) {
                endRefused(xid, branch, e);
                throw e;
            }
            undetermined = branch;
            // the rollback frees the locks if the commit did not arrive, and cannot undo one that did
            throw lost("one-phase commit (which stands if it arrived)", branch, e);
        }
    }

    private void commitPrepared(Xid xid, BranchId branch) throws XAException {
        if (completer.holds(branch, Outcome.ROLLBACK)) {
            throw XaCalls.failure("transaction branch " + branch + " is being rolled back", null, XAER_PROTO);
        }
        boolean repeated = completer.holds(branch, Outcome.COMMIT);
        try {
            call(() -> driver.commit(xid, false));
        } catch (XAException e) {
            if (!repeated && !session.isUnconfirmed(e, branch)) {
                refused(branch, Outcome.COMMIT, e);
                throw e;
            }
            finishElsewhere(branch, Outcome.COMMIT, e);
        }
        completer.acknowledge(branch);
    }

    /** The database has answered, and the server gets that answer unchanged. */
    private void refused(BranchId branch, Outcome outcome, XAException answer) {
        if (XaCalls.isHeuristic(answer)) {
            if (answer.errorCode != outcome.heuristicCode()) {
                PartialCommits.count(PartialCommits.DATABASE_CONFLICT);
                LogMessage.HEURISTIC.log(database, outcome, branch, answer.errorCode);
            }
        } else if (outcome == Outcome.COMMIT && (branch.equals(lastPrepared) || recovered.contains(branch))) {
            // a driver that reconnects by itself may have asked in the middle of a failover
            PartialCommits.count(PartialCommits.REFUSED_COMMIT);
            LogMessage.VANISHED.log(database, branch, login.reason(answer));
            completer.takeOver(branch, outcome, login, login.ofPreparedBranch());
            completer.acknowledge(branch);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        BranchId branch = branch(xid);
        UndecidedBranches.remove(branch);
        if (branch.equals(undetermined)) {
            throw unavailable("the one-phase commit of transaction branch " + branch + " may have succeeded", null);
        }
        gate.ending(branch, () -> rollBackUnlessCommitted(xid, branch));
    }

    private void rollBackUnlessCommitted(Xid xid, BranchId branch) throws XAException {
        if (branch.equals(running)) {
            rollBackRunning(xid, branch);
        } else if (BranchCompleter.all().anyMatch(any -> any.holds(branch, Outcome.COMMIT))
                || login.files().hasCommit(branch)) {
            commitInstead(branch);
        } else if (!branch.equals(gone)) {
            requireKnownOutcome(branch);
            rollBackPrepared(xid, branch);
        }
    }

    /**
     * Recovery rolls back whatever the server has forgotten, which on Payara includes failed commits. The commit may be
     * another data source's, because some servers list the branches of all their databases.
     */
    private void commitInstead(BranchId branch) throws XAException {
        LogMessage.COMMIT_STANDS.log(database, branch);
        if (!completer.holds(branch, Outcome.COMMIT) && !recovered.contains(branch)
                && !gate.scan(driver).contains(branch)) {
            throw unavailable("transaction branch " + branch + " is to be committed in another database", null);
        }
        completer.takeOver(branch, Outcome.COMMIT, login, login.ofPreparedBranch()).await(null);
        completer.acknowledge(branch);
    }

    private void requireKnownOutcome(BranchId branch) throws XAException {
        if (!branch.equals(lastPrepared) && !completer.holds(branch, Outcome.ROLLBACK)
                && login.files().mayHideCommit(branch)) {
            LogMessage.OUTCOME_UNKNOWN.log(database, branch, login.files().directory());
            throw unavailable("the outcome of transaction branch " + branch + " is unknown", null);
        }
    }

    private void rollBackRunning(Xid xid, BranchId branch) throws XAException {
        try {
            call(() -> driver.rollback(xid));
            running = null;
        } catch (XAException e) {
            if (isFinal(e, branch)) {
                throw e;
            }
            abandon("rollback", branch, e).await(e);
        }
    }

    private void rollBackPrepared(Xid xid, BranchId branch) throws XAException {
        try {
            call(() -> driver.rollback(xid));
        } catch (XAException e) {
            // a branch that is being rolled back can be absent because its prepare is still on the way
            if (!completer.holds(branch, Outcome.ROLLBACK) && isFinal(e, branch)) {
                refused(branch, Outcome.ROLLBACK, e);
                throw e;
            }
            finishElsewhere(branch, Outcome.ROLLBACK, e);
        }
    }

    private boolean isFinal(XAException failure, BranchId branch) {
        return !session.isLost(failure, branch) && !session.isUnconfirmed(failure, branch);
    }

    /** The first call of a scan returns everything. */
    @Override
    public Xid[] recover(int flags) throws XAException {
        if ((flags & TMSTARTRSCAN) == 0) {
            return new Xid[0];
        }
        recovered = gate.scan(driver);
        return Stream.concat(recovered.stream(), completer.unacknowledged().stream()).distinct().toArray(Xid[]::new);
    }

    @Override
    public void forget(Xid xid) throws XAException {
        driver.forget(xid);
        completer.acknowledge(branch(xid));
    }

    /** Never join branches of different users: recovery could log in as the wrong one. */
    @Override
    public boolean isSameRM(XAResource other) throws XAException {
        return other instanceof CompletingResource wrapped && completer == wrapped.completer
                && driver.isSameRM(wrapped.driver);
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return driver.getTransactionTimeout();
    }

    /** Derby's timeout also rolls back a prepared branch, which would then look like one that has committed. */
    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return !driver.getClass().getName().startsWith("org.apache.derby.") && driver.setTransactionTimeout(seconds);
    }

    private XAException lost(String step, BranchId branch, Exception cause) {
        FailureNotes.connectionLost(account, cause);
        abandon(step, branch, cause);
        return unavailable(database + " has not confirmed the " + step + " of transaction branch " + branch, cause);
    }

    private Completion abandon(String step, BranchId branch, Exception cause) {
        if (abandoned == null || !abandoned.decision().branch().equals(branch)) {
            abandoned = takeOver(step, branch, Outcome.ROLLBACK, session.abort(), cause);
        }
        return abandoned;
    }

    private void finishElsewhere(BranchId branch, Outcome outcome, XAException cause) throws XAException {
        if (branch.equals(lastPrepared)) {
            // MariaDB lets nobody else finish a branch while the session that prepared it lives
            session.abort();
        }
        takeOver(outcome.toString(), branch, outcome, login.ofPreparedBranch(), cause).await(cause);
    }

    private Completion takeOver(String step, BranchId branch, Outcome outcome, Backend owner, Exception cause) {
        if (!completer.holds(branch, outcome)) {
            LogMessage.INTERRUPTED.log(database, step, branch, login.reason(cause), outcome);
        }
        return completer.takeOver(branch, outcome, login, owner);
    }

    private static BranchId branch(Xid xid) throws XAException {
        if (xid == null) {
            throw XaCalls.failure("xid must not be null", null, XAER_INVAL);
        }
        return BranchId.of(xid);
    }
}
