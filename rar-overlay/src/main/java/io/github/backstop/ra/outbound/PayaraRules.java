// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.platform.PayaraCalls;
import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.resource.ResourceException;
import jakarta.transaction.Status;
import java.util.Optional;

/**
 * Payara and GlassFish would enlist a connection for the component that first took it, whoever uses it by then. So the
 * adapter decides instead.
 *
 * <ul>
 * <li>A session's first lease becomes a {@link KeptHandle}, so that its queues stay open. Its connection returns when
 * the lease closes or that component ends, but never before the transaction that it has joined.
 * <li>It also returns when a bean ends that was calling that component, unless it is pinned or has local transactions.
 * <li>Any other lease in a transaction returns its handle at once, and the connection returns with that transaction.
 * So does a first lease that shares the transaction's connection, or that no component has taken.
 * <li>With XA, a pinned lease that shares a kept connection holds that handle too. Without XA, a kept handle returns
 * as soon as its transaction needs a second session, unless it is pinned.
 * <li>The end of a stateless bean or a singleton shows at the pool's next allocation. Its handle stays if another
 * component reads on it.
 * <li>If a private name is missing, there are no kept handles. A lease outside a transaction then closes after each
 * call, before Payara could enlist it, unless it is pinned or has local work.
 * </ul>
 *
 * @param keptHandles empty if a private name is missing
 */
record PayaraRules(Optional<KeptHandles> keptHandles) implements PoolRules {

    @Override
    public Lease allocate(ThreadTransaction transaction, Allocation pool) throws ResourceException {
        // an afterCompletion callback still sees a transaction that was rolled back
        boolean running = transaction.state() == ThreadTransaction.State.RUNNING;
        keptHandles.ifPresent(KeptHandles::closeOrphans);
        if (running) {
            keptHandles.ifPresent(handles -> handles.offerTo(transaction));
        }
        // without a transaction, the call can still name one that has committed, or the caller's suspended one
        Runnable restore = transaction.state() == ThreadTransaction.State.NONE ? PayaraCalls.hideTransaction()
                : PayaraCalls.showTransaction(running ? transaction.key() : null);
        try {
            return take(pool);
        } finally {
            restore.run();
        }
    }

    /**
     * A delivery's thread can have inherited the call that deployed a bean, and is in it during the transaction's
     * callbacks. If that bean refers to this factory, Payara takes it for a web module, and fails before the pool.
     */
    private static Lease take(Allocation pool) throws ResourceException {
        try {
            return pool.call();
        } catch (ClassCastException inheritedCall) {
            Runnable restore = PayaraCalls.hideComponent();
            try {
                return pool.call();
            } finally {
                restore.run();
            }
        }
    }

    /** A transaction without XA leaves its thread before the callbacks, but stays in the call that has begun it. */
    @Override
    public Optional<Object> completedInCall() {
        return PayaraCalls.transactionOfCall().filter(noted ->
                ThreadTransaction.hasStatus(noted, Status.STATUS_COMMITTED)
                        || ThreadTransaction.hasStatus(noted, Status.STATUS_ROLLEDBACK));
    }

    /** Outside a component, the pool would try to enlist a further connection in the thread's transaction. */
    @Override
    public Lease allocateAfterCompletion(Object completed, boolean reserved, Allocation pool) throws ResourceException {
        boolean busy = keptHandles.filter(handles -> handles.postponesReturnIn(completed)).isPresent();
        Optional<Lease> shared = reserved && !busy && PayaraCalls.showsToPools(completed) ? share(pool)
                : Optional.empty();
        return shared.isPresent() ? shared.get() : allocate(ThreadTransaction.NONE,
                PayaraCalls.isInComponent() ? pool : () -> DetachedAllocation.from(pool));
    }

    /**
     * For an unshareable reference or another user, the pool enlists a further connection in the completed transaction.
     * With XA that fails, and without XA the pool would later roll back what was sent.
     */
    private static Optional<Lease> share(Allocation pool) {
        try {
            Lease lease = take(pool);
            if (lease.physical().mode() == Mode.NONE) {
                return Optional.of(lease.limitToOneCall());
            }
            lease.close();
            return Optional.empty();
        } catch (ResourceException notShared) {
            return Optional.empty(); // any other cause shows again in the next allocation
        }
    }

    /** Payara finds a reference's user through the running component, which a callback lacks. */
    @Override
    public UserRequest requestAgain(UserRequest asked, UserRequest signedOn) {
        return signedOn;
    }

    @Override
    public void adopt(Lease lease, Purpose purpose) {
        keptHandles.ifPresent(handles -> handles.takeOver(lease));
        if (lease.physical().mode() == Mode.NONE) {
            return;
        }
        if (lease.kept().isPresent() && purpose.first()) {
            lease.kept().get().watch(purpose.transaction());
        } else {
            lease.returnHandle();
        }
    }

    @Override
    public void returnHandle(Lease lease, Runnable event) {
        Runnable report = () -> report(lease, event);
        lease.kept().ifPresentOrElse(kept -> kept.returnSafely(lease, report), report);
    }

    /** The pool must not delist a connection that the lease goes on using, or that is in another transaction. */
    private static void report(Lease lease, Runnable event) {
        if (!lease.isUsable() && !lease.physical().isInAnotherTransaction()) {
            event.run();
            return;
        }
        Runnable restore = PayaraCalls.hideTransaction();
        try {
            event.run();
        } finally {
            restore.run();
        }
    }

    @Override
    public void pin(Lease lease) {
        lease.managed().keptHandle().ifPresent(kept -> kept.pinFor(lease));
        if (!lease.isUsable()) {
            lease.returnHandle(); // another thread may have closed it just before it became a holder
        }
    }

    @Override
    public boolean keepsHandleBetweenCalls() {
        return keptHandles.isPresent();
    }

    @Override
    public boolean staysEnlisted() {
        return true;
    }
}
