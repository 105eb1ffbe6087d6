// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.port.internal.platform.PayaraInvocation;
import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Finds a session the pooled connection for each transaction. Most servers need one lease at a time.
 *
 * <p>Payara lists a connection with the bean instance that allocates it, and enlists it in that instance's later
 * transactions. If another instance closes it, the entry stays: Payara then enlists a connection that is free, or that
 * a third bean uses. So there a session keeps its first lease. Any further one returns its handle at once, and lasts
 * for as long as its transaction reserves the connection.
 *
 * <p>WildFly destroys a connection whose handle outlasts its transaction, so there each lease in one returns it.
 */
final class SessionLeases {
    /**
     * @param declined whether the server left the connection out of the transaction in which it was leased
     * @param listed   false if Payara had no bean to list it with
     */
    private record Held(Lease lease, ThreadTransaction leasedIn, boolean declined, boolean listed) { }

    private final BackstopConnectionFactory factory;
    private final UserRequest user;
    private final boolean transacted;
    private final List<Held> all = new CopyOnWriteArrayList<>();
    private volatile Held present;
    private volatile boolean keepsHandles;

    /** @param transacted whether the session has local transactions */
    SessionLeases(BackstopConnectionFactory factory, UserRequest user, boolean transacted) throws JMSException {
        this.factory = factory;
        this.user = user;
        this.transacted = transacted;
        allocate(factory.transaction());
    }

    Lease present() {
        return present.lease();
    }

    /** For what cannot move to another lease. With tracking=false, WildFly lets that outlast its transaction. */
    void keepHandles() {
        keepsHandles = EnlistingTransaction.isOnWildFly();
    }

    boolean wasLeasedIn(ThreadTransaction transaction) {
        return transaction.isSameAs(present.leasedIn());
    }

    /** Whether the present lease can serve the calling thread. */
    boolean fits(ThreadTransaction transaction) {
        return fits(present, transaction);
    }

    private boolean fits(Held held, ThreadTransaction transaction) {
        if (isOver(held.lease()) || (keepsHandles && !held.lease().hasHandle())) {
            return false;
        }
        PhysicalConnection physical = held.lease().physical();
        boolean leasedHere = transaction.isSameAs(held.leasedIn());
        if (physical.callersMode() == Mode.NONE) {
            // A pool without transaction support never enlists, so it is asked once per transaction. Any other is asked
            // again: a server may decline in a bean's @PostConstruct although the caller's transaction is running.
            return !transaction.exists() || (leasedHere && !factory.supportsTransactions());
        }
        return transaction.isSameAs(physical.enlistedIn()) || (leasedHere && !physical.isInAnotherTransaction());
    }

    private static boolean isOver(Lease lease) {
        return !lease.isUsable() || (!lease.hasHandle() && lease.physical().mode() == Mode.NONE);
    }

    void moveTo(ThreadTransaction transaction) throws JMSException {
        present().closeResources();
        for (Held held : List.copyOf(all)) {
            if (!mustKeep(held, transaction)) {
                all.remove(held);
                held.lease().close();
            }
        }
        for (Held held : all) {
            if (fits(held, transaction)) {
                present = held;
                return;
            }
        }
        allocate(transaction);
    }

    private boolean mustKeep(Held held, ThreadTransaction transaction) {
        PhysicalConnection physical = held.lease().physical();
        if (!physical.isOnPayara() || isOver(held.lease())) {
            return false;
        }
        if (physical.mode() != Mode.NONE) {
            return true;
        }
        if (!held.listed() || !physical.isInXaPool() || LeaseOwners.isUnlisted(held.lease())) {
            return false;
        }
        boolean asksAgain = held.declined() && transaction.isSameAs(held.leasedIn());
        return held.equals(all.get(0)) && !asksAgain;
    }

    private void allocate(ThreadTransaction transaction) throws JMSException {
        Lease lease = factory.allocate(user);
        if (lease.physical().mode() == Mode.GLOBAL && mustReturnHandle(lease)) {
            lease.returnHandle();
            if (isOver(lease)) { // the pool does not reserve connections, as with WildFly's interleaving
                lease.close();
                lease = factory.allocate(user);
            }
        }
        boolean declined = transaction.exists() && lease.physical().mode() == Mode.NONE;
        if (declined && !lease.isUsable() && EnlistingTransaction.isOnWildFly()) {
            lease.close();
            throw new JMSException("the server has tied this transaction to a connection that it has closed: set "
                    + "use-ccm=false on the connection definition");
        }
        if (transacted) {
            lease.useLocalTransactions();
        }
        present = new Held(lease, transaction, declined, !PayaraInvocation.isMissing());
        all.add(present);
    }

    private boolean mustReturnHandle(Lease lease) {
        if (lease.physical().isOnPayara()) {
            return !all.isEmpty() || lease.isShared();
        }
        return EnlistingTransaction.isOnWildFly() && !keepsHandles;
    }

    /** Closes the leases that this thread can close safely, and returns whether none is left. */
    boolean releaseIdle() {
        for (Held held : all) {
            Lease lease = held.lease();
            if (lease.isUsable() && canRelease(lease)) {
                lease.close();
            }
        }
        return all.stream().noneMatch(held -> held.lease().isUsable());
    }

    private static boolean canRelease(Lease lease) {
        if (!lease.hasHandle()) {
            return true;
        }
        PhysicalConnection physical = lease.physical();
        if (physical.mode() != Mode.NONE || physical.hasOpenTransaction()) {
            return false;
        }
        return !physical.isOnPayara() || LeaseOwners.belongsToRunningBean(lease) || LeaseOwners.isUnlisted(lease);
    }

    /** Any thread may call it. */
    void close() {
        all.forEach(held -> held.lease().close());
    }
}
