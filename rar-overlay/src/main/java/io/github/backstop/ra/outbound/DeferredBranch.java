// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.mq.QuiesceNotice;
import io.github.backstop.ra.sending.Loan;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.Arrays;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * A pooled connection's part in a delivery's transaction. Its sends use the delivery's session, so the queue manager
 * hears of a branch of its own only if the bean also receives or browses. The delivery's session cannot do those:
 * closing a consumer there would wait for the port's connection consumer, which waits for the delivery.
 */
final class DeferredBranch implements Loan.Borrower {

    private final Loan loan;
    private final Xid enlistedAs;
    private final Transaction transaction; // null unless the server has joined the connection to another branch
    private final XAResource resource;
    private final PhysicalConnection physical;
    // written under the connection's lock
    private volatile Xid own; // null while the server knows of no branch of this connection
    private volatile boolean started;
    private boolean associated;
    private boolean open = true;

    /** @param joined the transaction, if {@code xid} is another resource's branch; otherwise null */
    DeferredBranch(Loan loan, Xid xid, Transaction joined, XAResource resource, PhysicalConnection physical) {
        this.loan = loan;
        this.resource = resource;
        this.physical = physical;
        enlistedAs = xid;
        transaction = joined;
        own = joined == null ? xid : null;
    }

    Loan loan() {
        return loan;
    }

    boolean isEnlistedAs(Xid xid) {
        return same(enlistedAs, xid);
    }

    /** Whether that is this connection's own branch, and the queue manager has never heard of it. */
    boolean isUnused(Xid xid) {
        return own != null && same(own, xid) && !started;
    }

    static boolean same(Xid one, Xid other) {
        return one.getFormatId() == other.getFormatId()
                && Arrays.equals(one.getGlobalTransactionId(), other.getGlobalTransactionId())
                && Arrays.equals(one.getBranchQualifier(), other.getBranchQualifier());
    }

    /**
     * Has the server create a branch for this connection. Do not hold the connection's lock: a timeout thread holds the
     * transaction's while it waits for that one.
     */
    void enlist(XAResource completing) throws JMSException {
        if (own != null) {
            return;
        }
        try {
            if (!transaction.enlistResource(new SecondBranch(this, completing)) || own == null) {
                throw new JMSException("the server has not let the receive join the transaction");
            }
        } catch (RollbackException | IllegalStateException e) {
            throw linked(new TransactionRolledBackException("the transaction accepts no more work: " + e), e);
        } catch (SystemException e) {
            throw linked(new JMSException("the server has not let the receive join the transaction: " + e), e);
        }
    }

    void opened(Xid xid) {
        physical.exclusively(() -> {
            own = xid;
            open = true;
            return null;
        });
    }

    /** The server has ended the connection's own branch. */
    void closed(int flags) throws XAException {
        physical.exclusively(() -> {
            open = false;
            dissociate(flags);
            return null;
        });
    }

    /** Puts the connection's XA session into its branch. Use it only under the connection's lock. */
    void associate() throws JMSException {
        if (!open || own == null) {
            throw new TransactionRolledBackException("the transaction accepts no more work: it has timed out or was "
                    + "rolled back");
        }
        if (!associated) {
            try {
                resource.start(own, started ? XAResource.TMJOIN : XAResource.TMNOFLAGS);
            } catch (XAException e) {
                QuiesceNotice.note(e);
                physical.notStarted(e);
                throw linked(new JMSException("the queue manager has not started the transaction's branch: XA error "
                        + e.errorCode), e);
            }
            started = true;
            associated = true;
        }
    }

    /** A suspension ends the association too, because the bean may never need the branch again. */
    void dissociate(int flags) throws XAException {
        physical.exclusively(() -> {
            if (associated) {
                associated = false;
                resource.end(own, flags == XAResource.TMFAIL ? flags : XAResource.TMSUCCESS);
            }
            return null;
        });
    }

    private static JMSException linked(JMSException failure, Exception cause) {
        failure.setLinkedException(cause);
        failure.initCause(cause);
        return failure;
    }

    @Override
    public void refused() {
        physical.noteQuiesce();
    }

    @Override
    public void ended() {
        physical.loanEnded();
    }
}
