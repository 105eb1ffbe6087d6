// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.PayaraTransactionLog;
import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.xa.UndecidedBranches;
import io.github.backstop.runtime.Delivery;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Notes how the branch of a delivery ends: the only sure way to see {@code setRollbackOnly} from outside the bean.
 *
 * <p>The trap: providers recognise their own resources by class in {@code isSameRM}, so the other one is unwrapped.
 *
 * <p>Another: IBM's client answers XAER_RMERR, not XAER_RMFAIL, when the connection has broken. So the resource is
 * asked something that a living one can answer, before a message is blamed.
 */
final class ObservedXaResource extends TransactionTrace implements XAResource {
    private final XAResource resource;
    private volatile boolean vetoed;
    private volatile Delivery running;
    private volatile Xid branch; // null until one starts
    // used by the delivery's thread
    private String port = "";
    private CharSequence messageIds = ""; // a StringBuilder only in a batch, so that one message allocates nothing

    private ObservedXaResource(XAResource resource) {
        this.resource = resource;
    }

    /** Null for null: an adapter passes none where it delivers without a transaction. */
    static ObservedXaResource of(XAResource resource) {
        return resource == null ? null : new ObservedXaResource(resource);
    }

    /** Only notes what it is told about another delivery's branch. No server gets it. */
    static ObservedXaResource detached() {
        return new ObservedXaResource(null);
    }

    /** The branch must not commit, whatever the transaction manager thinks: it is rolled back in place of the vote. */
    void veto() {
        vetoed = true;
    }

    boolean isVetoed() {
        return vetoed;
    }

    /** The delivery hears of a timeout before its message is available again, perhaps twice. Null ends the watch. */
    void watchForTimeout(Delivery delivery) {
        running = delivery;
    }

    /** Begins a delivery. */
    void reset(String portName) {
        reset();
        port = portName;
        messageIds = "";
    }

    /** Notes a message that the branch has got. */
    void holds(String messageId) {
        if (messageIds.isEmpty()) {
            messageIds = String.valueOf(messageId);
        } else {
            StringBuilder ids = messageIds instanceof StringBuilder batch ? batch : new StringBuilder(messageIds);
            messageIds = ids.append(", ").append(messageId);
        }
    }

    /** Names every message of a batch. */
    String messageIds() {
        return messageIds.toString();
    }

    /** Returns whether one of Backstop's data sources has taken over its commit in this branch's transaction. */
    boolean isCommitLeftToDataSource() {
        return branch != null && DataSources.haveTakenOverCommit(branch.getFormatId(), branch.getGlobalTransactionId());
    }

    private String owner() {
        return "port " + port + (messageIds.isEmpty() ? "" : ", message " + messageIds);
    }

    /** Asks for the transaction's final status, in case the server abandons the branch. The registry may be null. */
    void watchForEnd(TransactionSynchronizationRegistry registry) {
        if (branch != null && wasStarted()) {
            UndecidedBranches.SHARED.watch(registry, branch);
        }
    }

    /** Frees the message if the server has left its branch running. One that was never prepared may always go back. */
    void rollBackIfOpen() {
        synchronized (this) { // a later vote must see the veto
            if (!isOpen()) {
                return;
            }
            veto();
        }
        AdapterMessage.OPEN_BRANCH_UNDONE.log(owner());
        try {
            resource.end(branch, TMFAIL);
        } catch (XAException | RuntimeException e) {
            // It may have been ended before, and XA_RB* is a usual answer. The rollback decides.
        }
        try {
            rollback(branch);
        } catch (XAException | RuntimeException e) {
            if (isOpen()) {
                UndecidedBranches.SHARED.leftOpen(branch, owner(), e);
            }
        }
    }

    /** The server has ended the delivery, perhaps without telling the transaction's final status. */
    void deliveryEnded() {
        if (branch != null && isUndecided()) {
            UndecidedBranches.SHARED.ended(branch, Status.STATUS_UNKNOWN);
        }
    }

    private void announceRollback() {
        Delivery delivery = running;
        if (delivery != null && !delivery.isOnCurrentThread()) { // only the transaction manager's timer does that
            delivery.timedOut(RollbackDiagnosis.timeout(secondsSinceStart()));
        }
    }

    private void rollBackIfVetoed(Xid xid) throws XAException {
        voting();
        if (vetoed) {
            rollback(xid);
            throw new XAException(XAException.XA_RBROLLBACK);
        }
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        if (flags == TMNOFLAGS) {
            started();
            branch = xid;
            vetoed = false; // adapters keep an endpoint, and its resource, for many deliveries
        }
        try {
            resource.start(xid, flags);
            if (flags == TMNOFLAGS) {
                opened();
            }
        } catch (XAException e) {
            throw refused(e);
        }
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        if (flags == TMFAIL) {
            announceRollback();
        }
        try {
            resource.end(xid, flags);
        } catch (XAException e) {
            throw refused(e);
        }
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        rollBackIfVetoed(xid);
        PayaraTransactionLog.beforePrepare();
        try {
            int vote = resource.prepare(xid);
            prepared();
            if (vote == XA_RDONLY) {
                committed(); // the manager will not come back
            } else {
                UndecidedBranches.SHARED.prepared(xid, this, this::owner);
            }
            return vote;
        } catch (XAException e) {
            throw refused(e);
        }
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        if (onePhase) {
            rollBackIfVetoed(xid);
        }
        committing();
        UndecidedBranches.SHARED.decided(xid);
        try {
            resource.commit(xid, onePhase);
        } catch (XAException e) {
            throw refused(e);
        }
        committed();
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        announceRollback();
        rollingBack();
        UndecidedBranches.SHARED.decided(xid);
        try {
            resource.rollback(xid);
        } catch (XAException e) {
            throw refused(e);
        }
        rolledBack();
    }

    @Override
    public void forget(Xid xid) throws XAException {
        resource.forget(xid);
    }

    @Override
    public Xid[] recover(int flag) throws XAException {
        return resource.recover(flag);
    }

    @Override
    public boolean isSameRM(XAResource other) throws XAException {
        return resource.isSameRM(other instanceof ObservedXaResource observed ? observed.resource : other);
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return resource.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        timeout(seconds);
        return resource.setTransactionTimeout(seconds);
    }

    private XAException refused(XAException e) {
        failed(e);
        if (e.errorCode == XAException.XAER_RMERR && !answers()) {
            broken();
        }
        return e;
    }

    private boolean answers() {
        try {
            resource.recover(TMSTARTRSCAN | TMENDRSCAN);
            return true;
        } catch (XAException e) {
            return e.errorCode != XAException.XAER_RMERR && e.errorCode != XAException.XAER_RMFAIL;
        }
    }
}
