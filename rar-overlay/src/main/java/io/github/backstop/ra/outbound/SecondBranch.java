// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Gives a pooled connection that has joined a delivery's branch a branch of its own after all. The server completes
 * and recovers it like any other of that connection factory.
 */
final class SecondBranch implements XAResource {

    private final DeferredBranch branch;
    private final XAResource completing;

    SecondBranch(DeferredBranch branch, XAResource completing) {
        this.branch = branch;
        this.completing = completing;
    }

    @Override
    public void start(Xid xid, int flags) {
        branch.opened(xid);
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        branch.closed(flags);
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        return branch.isUnused(xid) ? XA_RDONLY : completing.prepare(xid);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        if (!branch.isUnused(xid)) {
            completing.commit(xid, onePhase);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        try {
            branch.closed(TMFAIL);
        } finally {
            if (!branch.isUnused(xid)) {
                completing.rollback(xid);
            }
        }
    }

    @Override
    public void forget(Xid xid) throws XAException {
        completing.forget(xid);
    }

    @Override
    public Xid[] recover(int flag) throws XAException {
        return completing.recover(flag);
    }

    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return completing.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return completing.setTransactionTimeout(seconds);
    }
}
