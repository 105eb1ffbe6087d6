// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.config.ApplicationSessions;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionRolledBackException;

/**
 * What a session has sent and received outside the server's transactions, and has not yet committed.
 *
 * <p>The trap: that work ends with the lease, which a server or a broken connection can take away at any time. The
 * session then continues on another lease, so its next commit must fail, or it would commit half a transaction.
 */
final class LocalWork {
    /** What became of the application's request for a transacted session. */
    private enum Request { NONE, IGNORED, GRANTED }

    private record Pending(Lease lease, BorrowedSession borrowed) {
        boolean isIntact() {
            return lease.isUsable() && lease.holds(borrowed);
        }
    }

    private final Request request;
    // where the first uncommitted message went; null if there is none
    private volatile Pending pending;

    private LocalWork(Request request) {
        this.request = request;
    }

    static LocalWork of(boolean transacted, ApplicationSessions rules) {
        if (!transacted) {
            return new LocalWork(Request.NONE);
        }
        return new LocalWork(rules == ApplicationSessions.WEBSPHERE ? Request.GRANTED : Request.IGNORED);
    }

    boolean isTransacted() {
        return request == Request.GRANTED;
    }

    /** Whether there is work that a commit could still save. */
    boolean isPending() {
        Pending first = pending;
        return first != null && first.isIntact();
    }

    /** A message was sent or received outside the server's transactions. */
    void add(Lease lease) throws JMSException {
        if (isTransacted() && pending == null) {
            pending = new Pending(lease, lease.borrowedSession());
        }
        reportIfIgnored();
    }

    void reportIfIgnored() {
        if (request == Request.IGNORED) {
            OncePerApplication.IGNORED_TRANSACTION.log();
        }
    }

    /** Use it only under the connection's lock. */
    void commit(Lease lease) throws JMSException {
        Pending first = pending;
        if (first != null && !first.isIntact()) {
            rollback(lease);
            throw new TransactionRolledBackException("the session's transaction was rolled back, because its "
                    + "connection was lost or returned to the pool before the commit; repeat the work");
        }
        pending = null;
        if (first != null) {
            first.borrowed().session().commit();
        } else if (lease.isUsable()) {
            lease.borrowedSession().session().commit(); // an empty receive may have moved a poison message
        }
    }

    /** Use it only under the connection's lock. A lease that has ended was rolled back then. */
    void rollback(Lease lease) throws JMSException {
        pending = null;
        if (lease.isUsable()) {
            lease.borrowedSession().session().rollback();
        }
    }

    /** The session closes, and its lease rolls back. */
    void abandon() {
        if (pending != null) {
            pending = null;
            OncePerApplication.UNCOMMITTED_WORK.log();
        }
    }
}
