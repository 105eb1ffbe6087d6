// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.ra.host.DeliverySession;
import io.github.backstop.ra.host.DeliverySession.Fate;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import org.springframework.jms.connection.JmsResourceHolder;
import org.springframework.jms.support.JmsUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/** Lets a JmsTemplate find one delivery's session exactly where it would find that of Spring's container. */
final class SessionBinding implements TransactionSynchronization {
    private final Session session;
    private final ConnectionFactory factory;
    private final JmsResourceHolder holder;
    private final boolean cached;
    private boolean openToErrorHandler;
    private boolean suspended;
    private boolean databaseCommitted;
    private boolean commitsAtLookup;

    /** @param cached whether the container caches its sessions, which Spring keeps out of its transaction */
    SessionBinding(Session session, ConnectionFactory factory, boolean cached) {
        this.session = session;
        this.factory = factory;
        this.cached = cached;
        holder = new JmsResourceHolder(session);
    }

    void bind() {
        TransactionSynchronizationManager.bindResource(factory, holder);
    }

    void unbind() {
        commitsAtLookup = false;
        TransactionSynchronizationManager.unbindResourceIfPossible(factory);
    }

    /** The container's transaction has begun. The binding is suspended with it, and ends with it. */
    void follow(PlatformTransactionManager manager) {
        if (manager instanceof ResourceTransactionManager own
                && TransactionSynchronizationUtils.sameResourceFactory(own, factory)) {
            openToErrorHandler = !cached; // a JmsTransactionManager suspends the binding itself
        } else if (TransactionSynchronizationManager.isSynchronizationActive()) {
            openToErrorHandler = !cached;
            TransactionSynchronizationManager.registerSynchronization(this);
        }
    }

    void listenerReturned() {
        openToErrorHandler = false;
    }

    /**
     * Whether Spring's container would call the error handler before the session's rollback, so that the handler can
     * commit the message. It does when the listener fails while the session is in the container's transaction.
     */
    boolean isOpenToErrorHandler() {
        return openToErrorHandler;
    }

    @Override
    public void suspend() {
        suspended = !cached && holder.equals(TransactionSynchronizationManager.getResource(factory));
        if (suspended) {
            unbind();
        }
    }

    @Override
    public void resume() {
        if (suspended) {
            bind();
        }
    }

    @Override
    public void beforeCompletion() {
        unbind(); // what a later callback sends is no part of the delivery
    }

    @Override
    public void afterCommit() {
        databaseCommitted = true; // a commit here, and the port's after it, would cost each message a round trip
        DeliverySession.endBeforeNextUse(Fate.COMMITTED);
        if (TransactionSynchronizationManager.hasResource(factory)) {
            commitNow(); // an earlier callback's JmsTemplate has opened a session, which later ones find
        } else {
            commitsAtLookup = true;
            TransactionSynchronizationManager.bindResource(factory, new CommitAtLookup());
        }
    }

    private void commitNow() {
        commitsAtLookup = false;
        DeliverySession.endBeforeNextUse(Fate.OPEN);
        try {
            session.commit();
        } catch (JMSException e) {
            throw JmsUtils.convertJmsAccessException(e);
        }
    }

    @Override
    public void afterCompletion(int status) {
        if (status != STATUS_COMMITTED) {
            DeliverySession.endBeforeNextUse(Fate.ROLLED_BACK); // or a later callback could commit the message
        } else if (!databaseCommitted) {
            afterCommit(); // Spring skipped it, because an earlier callback's has thrown
        }
    }

    /** After a failure in a later callback, the database has the message's work, so it must not come again. */
    void commitIfDatabaseHas() throws JMSException {
        if (databaseCommitted) {
            session.commit();
        }
    }

    /**
     * Keeps a callback's JmsTemplate, which sends on a session of its own, from overtaking the listener's messages. The
     * template first looks for a bound session. Spring then asks the holder whether it is void, and drops it.
     */
    private final class CommitAtLookup extends JmsResourceHolder {
        @Override
        public boolean isVoid() {
            if (commitsAtLookup) {
                commitNow();
            }
            return true;
        }
    }
}
