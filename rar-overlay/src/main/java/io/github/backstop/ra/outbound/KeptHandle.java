// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.port.internal.platform.PayaraCalls;
import io.github.backstop.port.internal.platform.PayaraLists;
import io.github.backstop.port.internal.platform.PayaraLists.Component;
import io.github.backstop.port.internal.platform.PayaraLists.Unlisted;
import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;

/** An open handle that the adapter enlists, in one transaction at a time. It ends with the component that took it. */
final class KeptHandle implements Synchronization {
    private final Lease lease;
    private final Unlisted unlisted;
    private final PayaraLists lists;
    private final KeptHandles pool;
    private final Component owner;
    private final Runnable closeLease;
    private volatile boolean lent;
    // guarded by this
    private Object joined; // the key of a transaction that has not completed; may be null
    private Runnable postponed; // tells the pool that the handle is closed; may be null

    KeptHandle(Lease lease, Unlisted unlisted, PayaraLists lists, KeptHandles pool) {
        this.lease = lease;
        this.unlisted = unlisted;
        this.lists = lists;
        this.pool = pool;
        owner = lists.runningComponent();
        closeLease = lease::close;
        unlisted.atOwnersEnd().add(closeLease);
    }

    // ---- its owner

    Component owner() {
        return owner;
    }

    /** The caller reads or does local work, which must not end with a stateless bean that only opened the session. */
    void noteReliance() {
        if (!owner.equals(lists.runningComponent())) {
            lent = true;
        }
    }

    void closeUnlessLent() {
        if (!lent) {
            lease.close();
        }
    }

    void forgetOwner() {
        unlisted.atOwnersEnd().remove(closeLease);
        pool.forget(this);
    }

    // ---- its transactions

    boolean hasXa() {
        return lease.physical().isInXaPool();
    }

    synchronized boolean canJoin(ThreadTransaction transaction) {
        boolean idle = joined == null && lease.physical().mode() == Mode.NONE;
        if (!idle || !lease.hasHandle() || !lease.isUsable()) {
            return false;
        }
        if (!(transaction.key() instanceof Transaction running) || !isActive(running)) {
            return false;
        }
        return PayaraCalls.enlistsIn(running) && (hasXa() || lists.takesLocalResource(running));
    }

    private static boolean isActive(Transaction transaction) {
        try {
            return transaction.getStatus() == Status.STATUS_ACTIVE;
        } catch (SystemException unknown) {
            return false;
        }
    }

    /** Returns false if the session needs another lease for this transaction. */
    boolean join(ThreadTransaction transaction) {
        synchronized (this) {
            if (!canJoin(transaction)) {
                return false;
            }
            joined = transaction.key();
        }
        try {
            lists.enlist(unlisted, transaction.key());
        } catch (ReflectiveOperationException e) {
            lease.managed().retire(e); // its branch may have begun without the pool's knowledge
            leave();
            lease.close();
            return false;
        }
        watch(transaction);
        return lease.physical().mode() != Mode.NONE;
    }

    /** Call it after the enlistment, so that the pool hears of the completion first. */
    void watch(ThreadTransaction transaction) {
        if (!(transaction.key() instanceof Transaction running)) {
            lease.returnHandle();
            return;
        }
        synchronized (this) {
            joined = running;
        }
        if (!hasXa()) {
            pool.joinedWithoutXa(this, running);
        }
        try {
            running.registerSynchronization(this);
        } catch (RollbackException | SystemException | IllegalStateException ending) {
            returnNow();
            leave();
        }
    }

    @Override
    public void beforeCompletion() { }

    @Override
    public void afterCompletion(int status) {
        if (lease.hasHandle() && lease.isUsable()) {
            lease.managed().closeUnusedLeases();
        }
        leave();
    }

    private void leave() {
        synchronized (this) {
            if (joined != null) {
                pool.left(this, joined);
            }
            joined = null;
        }
        reportPostponed();
    }

    // ---- its return

    /** Payara frees a connection twice if one thread closes it while another completes its transaction. */
    void returnSafely(Runnable report) {
        forgetOwner();
        Object callers = lease.physical().threadsTransaction().key();
        synchronized (this) {
            if (joined != null && !joined.equals(callers)) {
                postponed = report;
                return;
            }
        }
        report.run();
    }

    /** Only for the thread whose transaction the handle has joined. */
    void returnNow() {
        lease.returnHandle();
        reportPostponed();
    }

    private void reportPostponed() {
        Runnable report;
        synchronized (this) {
            report = postponed;
            postponed = null;
        }
        if (report != null) {
            report.run();
        }
    }
}
