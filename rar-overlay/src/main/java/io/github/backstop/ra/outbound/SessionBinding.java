// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;

/**
 * Keeps an application's session on a pooled connection that is enlisted in the calling thread's transaction.
 *
 * <p>Servers enlist a connection when they allocate it, and differ in what they do with one that is kept. So when the
 * transaction has changed and the server has not followed, the lease is returned and a new one allocated.
 */
final class SessionBinding {
    private final BackstopConnectionFactory factory;
    private final UserRequest user;
    private volatile Lease lease;
    private volatile boolean closed;
    // used by one thread at a time, as sessions are
    private ThreadTransaction leasedIn;
    private boolean everEnlisted;

    SessionBinding(BackstopConnectionFactory factory, UserRequest user) throws JMSException {
        this.factory = factory;
        this.user = user;
        allocate(factory.transaction());
    }

    /** Runs a call of the client in the thread's transaction, or throws: never outside it. */
    <T> T call(Operation<T> operation) throws JMSException {
        checkOpen();
        ThreadTransaction transaction = factory.transaction();
        if (transaction.state() == ThreadTransaction.State.ROLLED_BACK
                && (everEnlisted || !transaction.isSameAs(leasedIn))) {
            throw rolledBack();
        }
        if (!fits(transaction)) {
            renew(transaction);
        }
        PhysicalConnection physical = lease.physical();
        try {
            return physical.exclusively(() -> {
                checkOpen();
                checkEnlistment(transaction, physical);
                return operation.run(lease);
            });
        } catch (JMSException e) {
            physical.client().failed(e);
            throw e;
        }
    }

    /** Runs a call that belongs to no transaction. */
    <T> T inquire(Operation<T> inquiry) throws JMSException {
        Lease present = lease;
        return present.isUsable() ? inquiry.run(present) : call(inquiry);
    }

    /** Use it only inside {@link #call}. */
    ProducerCache producers() {
        return lease.producers();
    }

    /** Whether the next call will keep the present lease. */
    boolean keepsLease() {
        return fits(factory.transaction());
    }

    private boolean fits(ThreadTransaction transaction) {
        if (!lease.isUsable()) {
            return false;
        }
        PhysicalConnection physical = lease.physical();
        if (physical.mode() == Mode.NONE) {
            // A pool without transaction support never enlists, so it is asked once per transaction. Any other is asked
            // again: a server may decline in a bean's @PostConstruct although the caller's transaction is running.
            return !transaction.exists() || (transaction.isSameAs(leasedIn) && !factory.supportsTransactions());
        }
        everEnlisted = true;
        return transaction.isSameAs(leasedIn) || transaction.isSameAs(physical.enlistedIn());
    }

    /** Called under the connection's lock, because a timeout thread can end the branch at any moment before. */
    private void checkEnlistment(ThreadTransaction transaction, PhysicalConnection physical) throws JMSException {
        boolean expected = transaction.state() == ThreadTransaction.State.UNKNOWN ? physical.isAborted()
                : transaction.exists() && (everEnlisted || physical.isAborted());
        if (expected && physical.mode() == Mode.NONE) {
            throw rolledBack();
        }
        if (!lease.isUsable()) {
            throw new IllegalStateException("the session has lost its connection to the queue manager");
        }
    }

    private void renew(ThreadTransaction transaction) throws JMSException {
        lease.close();
        try {
            allocate(transaction);
        } catch (JMSException e) {
            if (factory.transaction().state() == ThreadTransaction.State.ROLLED_BACK) {
                throw rolledBack(); // the timeout came after this call had begun
            }
            JMSException failure = new IllegalStateException("the session cannot continue: " + e.getMessage(),
                    e.getErrorCode());
            failure.setLinkedException(e);
            failure.initCause(e);
            throw failure;
        }
        if (closed) {
            lease.close(); // another thread closed the session meanwhile
        }
    }

    private void allocate(ThreadTransaction transaction) throws JMSException {
        lease = factory.allocate(user);
        leasedIn = transaction;
        everEnlisted |= lease.physical().mode() != Mode.NONE;
    }

    private static JMSException rolledBack() {
        return new TransactionRolledBackException("this thread's transaction accepts no more work: it has timed out "
                + "or was rolled back; end it and retry in a new transaction");
    }

    boolean isClosed() {
        return closed;
    }

    void checkOpen() throws IllegalStateException {
        if (closed) {
            throw new IllegalStateException("the session is closed");
        }
    }

    void close() {
        closed = true;
        lease.close();
    }

    /** Work on a leased connection. */
    @FunctionalInterface
    interface Operation<T> {
        T run(Lease lease) throws JMSException;
    }
}
