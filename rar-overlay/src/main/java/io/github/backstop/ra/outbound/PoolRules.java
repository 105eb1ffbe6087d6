// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.platform.BeanName;
import io.github.backstop.platform.PayaraLists;
import io.github.backstop.platform.ServerTransactions;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.transaction.Transaction;
import java.util.Optional;

/**
 * What one of the server's pools needs from the sessions that use it. Every pool takes a connection back once its
 * handles are returned and its transaction has completed. By default, a lease keeps its handle until it closes;
 * {@link SessionLeases} says when that is.
 */
interface PoolRules {

    /**
     * What a session has taken a lease for.
     *
     * @param first  whether the session has no other lease
     * @param pinned whether it needs the handle, as a browser or a non-durable subscriber does
     */
    record Purpose(ThreadTransaction transaction, boolean first, boolean pinned) { }

    /** A call of the server's connection manager. */
    interface Allocation extends ContextLoader.Call<Lease, ResourceException> { }

    /** Call it when an application first uses the pool, because WildFly's names are bound only by then. */
    static PoolRules ofServer() {
        if (BeanName.isOnPayara()) {
            return new PayaraRules(PayaraLists.ofServer().map(KeptHandles::new));
        }
        if (ServerTransactions.isLiberty()) {
            return new LibertyRules();
        }
        return WildFlyRules.ifRunning().orElseGet(() -> new PoolRules() { });
    }

    /** Takes a connection from the pool, which enlists it in the thread's transaction. */
    default Lease allocate(ThreadTransaction transaction, Allocation pool) throws ResourceException {
        return pool.call();
    }

    /** Returns a completed transaction that the pool would still look in, although the thread no longer has it. */
    default Optional<Object> completedInCall() {
        return Optional.empty();
    }

    /**
     * Takes a connection in an {@code afterCompletion} callback, in which the pool still sees the transaction.
     *
     * @param reserved whether that still has a connection to share; taking a second one could empty the pool
     */
    default Lease allocateAfterCompletion(Object completed, boolean reserved, Allocation pool)
            throws ResourceException {
        return allocate(ThreadTransaction.NONE, pool);
    }

    /**
     * Returns what a session asks the pool for after its first lease.
     *
     * @param signedOn that lease's user, whom the server may have chosen
     */
    default UserRequest requestAgain(UserRequest asked, UserRequest signedOn) {
        return asked;
    }

    /** Prepares a session's new lease. It may return the handle at once, or close the lease and throw. */
    default void adopt(Lease lease, Purpose purpose) throws JMSException { }

    /**
     * Prepares a lease that replaces one which {@link #adopt} has left with neither a handle nor a transaction.
     *
     * @param reserved whether the pool has nevertheless left that one its connection
     */
    default void adoptSecond(Lease lease, ThreadTransaction transaction, boolean reserved) throws JMSException {
        adopt(lease, new Purpose(transaction, true, true));
    }

    /** Whether the pool has refused because it has ended before the applications that use it. */
    default boolean hasShutDown(ResourceException refusal) {
        return false;
    }

    /** @param event tells the pool that the lease's handle is closed */
    default void returnHandle(Lease lease, Runnable event) {
        event.run();
    }

    /** Whether the session may have the lease's handle while none of its calls runs. */
    default boolean keepsHandleBetweenCalls() {
        return true;
    }

    /** Whether this lease suits a browser or a non-durable subscriber, which cannot move to another. */
    default boolean canPin(Lease lease) {
        return true;
    }

    /** A session's only lease has got such a reader. */
    default void pin(Lease lease) { }

    /** Whether a connection stays enlisted while its transaction is suspended. */
    default boolean staysEnlisted() {
        return false;
    }

    /** Returns the thread's transaction, if a resource that is enlisted in it directly is recovered like a pool's. */
    default Optional<Transaction> forOwnResource(ThreadTransaction transaction) {
        return transaction.key() instanceof Transaction running ? Optional.of(running) : Optional.empty();
    }
}
