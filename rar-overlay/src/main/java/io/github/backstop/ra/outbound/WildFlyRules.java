// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * WildFly destroys a connection whose handle outlasts its transaction, and can free one twice if another thread closes
 * the handle just then. So a lease in a transaction returns its handle at once, and the connection returns with that
 * transaction. Any other lease keeps its handle, as does a pinned one; in a transaction, that needs
 * {@code tracking=false}.
 */
record WildFlyRules(TransactionManager manager) implements PoolRules {

    @SuppressWarnings("BanJNDI") // the name is a constant of the server
    static Optional<PoolRules> ifRunning() {
        try {
            return InitialContext.doLookup("java:jboss/TransactionManager") instanceof TransactionManager found
                    ? Optional.of(new WildFlyRules(found)) : Optional.empty();
        } catch (NamingException | RuntimeException otherServer) {
            return Optional.empty();
        }
    }

    /** The pool would try to enlist a further connection in the committed transaction. */
    @Override
    public Lease allocateAfterCompletion(Object completed, boolean reserved, Allocation pool) throws ResourceException {
        return reserved ? pool.call().limitToOneCall() : DetachedAllocation.from(pool);
    }

    @Override
    public void adopt(Lease lease, Purpose purpose) throws JMSException {
        Mode mode = lease.physical().mode();
        if (mode == Mode.NONE && purpose.transaction().exists() && !lease.isUsable()) {
            lease.close();
            throw new JMSException("the server has tied this transaction to a connection that it has closed: set "
                    + "use-ccm=false on the connection definition");
        }
        if (mode != Mode.NONE && !purpose.pinned()) {
            lease.returnHandle();
        }
    }

    @Override
    public boolean canPin(Lease lease) {
        return lease.hasHandle();
    }

    @Override
    public Optional<Transaction> forOwnResource(ThreadTransaction transaction) {
        try {
            return transaction.exists() ? Optional.ofNullable(manager.getTransaction()) : Optional.empty();
        } catch (SystemException e) {
            return Optional.empty();
        }
    }
}
