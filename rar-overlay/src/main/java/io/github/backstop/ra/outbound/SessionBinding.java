// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.internal.sending.Loan;
import io.github.backstop.ra.internal.sending.ProducerCache;
import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;
import java.util.Optional;

/**
 * Keeps an application's session on a pooled connection that is enlisted in the calling thread's transaction.
 *
 * <p>Servers enlist a connection when they allocate it, and differ in what they do with one that is kept. So when the
 * transaction has changed and the server has not followed, the lease is returned and a new one allocated.
 */
final class SessionBinding {
    private final BackstopConnectionFactory factory;
    private final UserRequest user;
    private final LocalWork local;
    private volatile Lease lease;
    private volatile boolean closed;
    // used by one thread at a time, as sessions are
    private ThreadTransaction leasedIn;
    private boolean everEnlisted;
    private boolean borrows = true;

    SessionBinding(BackstopConnectionFactory factory, UserRequest user, LocalWork local) throws JMSException {
        this.factory = factory;
        this.user = user;
        this.local = local;
        allocate(factory.transaction());
    }

    /** Runs a call of the client in the thread's transaction, or throws: never outside it. */
    <T> T call(Operation<T> operation) throws JMSException {
        return call(operation, true);
    }

    /** As {@link #call}, for a call that gets no message, and puts one only through {@link #loan} if there is one. */
    <T> T callToSend(Operation<T> operation) throws JMSException {
        return call(operation, !borrows);
    }

    /** Returns the delivery's session if sends use it, or null. Use it only inside {@link #callToSend}. */
    Loan loan() {
        DeferredBranch deferred = lease.physical().deferred();
        return borrows && deferred != null ? deferred.loan() : null;
    }

    /** A noLocal subscriber recognises only what its own connection has published. */
    void sendByItself() {
        borrows = false;
    }

    private <T> T call(Operation<T> operation, boolean needsBranch) throws JMSException {
        checkOpen();
        ThreadTransaction transaction = factory.transaction();
        if (transaction.state() == ThreadTransaction.State.ROLLED_BACK
                && (everEnlisted || !transaction.isSameAs(leasedIn))) {
            throw rolledBack();
        }
        boolean fits = fits(transaction);
        if (local.isPending() && (!fits || lease.physical().mode() != Mode.NONE)) {
            throw new IllegalStateException("the session cannot join this thread's transaction while its local "
                    + "transaction is open: commit or roll back the session first");
        }
        if (!fits) {
            renew(transaction);
        }
        if (needsBranch) {
            lease.physical().enlistOwnBranch();
        }
        return locked(held -> {
            checkEnlistment(transaction, held.physical());
            if (needsBranch && held.physical().deferred() != null) {
                held.physical().deferred().associate();
            }
            return operation.run(held);
        });
    }

    private <T> T locked(Operation<T> operation) throws JMSException {
        PhysicalConnection physical = lease.physical();
        try {
            return physical.exclusively(() -> {
                checkOpen();
                return operation.run(lease);
            });
        } catch (JMSException e) {
            physical.client().failed(e);
            lease.explain(e);
            throw e;
        }
    }

    /** For calls that belong to no transaction. Any thread may ask. */
    Optional<Lease> usableLease() {
        return Optional.of(lease).filter(Lease::isUsable);
    }

    /** Whether the session has transactions of its own while it is in none of the server's. */
    boolean isLocallyTransacted() {
        return local.isTransacted();
    }

    /** A message was sent or received. Use it only inside {@link #call}. */
    void noteWork() throws JMSException {
        if (lease.physical().mode() == Mode.NONE) {
            local.add(lease);
        }
    }

    void commit(String method) throws JMSException {
        checkLocal(method);
        locked(held -> {
            local.commit(held);
            return null;
        });
    }

    void rollback(String method) throws JMSException {
        checkLocal(method);
        locked(held -> {
            local.rollback(held);
            return null;
        });
    }

    private void checkLocal(String method) throws JMSException {
        if (local.isPending()) {
            return;
        }
        // only a transaction makes it worth taking a new lease to learn whether this pool joins it
        boolean global = factory.transaction().exists() ? callToSend(held -> held.physical().mode() != Mode.NONE)
                : lease.isUsable() && lease.physical().mode() != Mode.NONE;
        if (!global) {
            local.reportIfIgnored();
        }
        if (global || !local.isTransacted()) {
            throw Forbidden.method(method);
        }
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
        if (local.isTransacted()) {
            lease.useLocalTransactions();
        }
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
        local.abandon();
    }

    /** Work on a leased connection. */
    @FunctionalInterface
    interface Operation<T> {
        T run(Lease lease) throws JMSException;
    }
}
