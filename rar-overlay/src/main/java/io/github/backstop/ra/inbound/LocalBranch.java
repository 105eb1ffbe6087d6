// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.mq.MqFailure;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * A locally transacted session as the only resource of a container transaction, which saves xa_start and xa_end.
 * It cannot prepare, and votes for a rollback instead: committing as the last agent would lose the message or the
 * other resource's work in a crash.
 */
final class LocalBranch implements XAResource {

    private final Session session;
    private volatile Thread delivering; // null while the session has no unit of work

    LocalBranch(Session session) {
        this.session = session;
    }

    /** Backs out what the server has not completed on this thread. Returns whether the session can be used again. */
    boolean finish() {
        try {
            rollback(null);
            return delivering == null;
        } catch (XAException e) {
            return false;
        }
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        if (flags == TMNOFLAGS && delivering != null) {
            throw new XAException(XAException.XAER_PROTO);
        }
        delivering = Thread.currentThread();
    }

    @Override
    public void end(Xid xid, int flags) { }

    @Override
    public int prepare(Xid xid) throws XAException {
        rollback(xid);
        throw new XAException(XAException.XA_RBROLLBACK);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        if (!onePhase || delivering == null) {
            throw new XAException(XAException.XAER_PROTO);
        }
        try {
            session.commit();
            delivering = null;
        } catch (JMSException | RuntimeException e) {
            MqFailure failure = MqFailure.of(e);
            boolean backedOut = failure.kind() != MqFailure.Kind.CONNECTION_LOST
                    && (e instanceof TransactionRolledBackException || failure.reason() == CMQC.MQRC_BACKED_OUT);
            throw failure(backedOut ? XAException.XA_RBROLLBACK : XAException.XAER_RMFAIL, e);
        }
    }

    /** A timeout thread leaves it to {@link #finish}: a get that is under way would begin a new unit of work. */
    @Override
    public void rollback(Xid xid) throws XAException {
        if (Thread.currentThread().equals(delivering)) {
            try {
                session.rollback();
                delivering = null;
            } catch (JMSException | RuntimeException e) {
                throw failure(XAException.XAER_RMFAIL, e);
            }
        }
    }

    private static XAException failure(int code, Exception cause) {
        XAException failure = new XAException(code);
        failure.initCause(cause);
        return failure;
    }

    @Override
    public void forget(Xid xid) { }

    @Override
    public Xid[] recover(int flag) {
        return new Xid[0];
    }

    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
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
