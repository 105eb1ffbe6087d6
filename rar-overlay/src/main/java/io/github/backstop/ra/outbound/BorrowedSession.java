// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.Deque;

/**
 * A transacted session of the client on loan to one lease. Leases can share a pooled connection, and must not commit
 * each other's work. Guarded by the connection's lock.
 */
final class BorrowedSession implements AutoCloseable {
    private final Session session;
    private final Deque<Session> idle;

    BorrowedSession(Session session, Deque<Session> idle) {
        this.session = session;
        this.idle = idle;
    }

    Session session() {
        return session;
    }

    /** Always rolls back: even a receive that returned nothing may have moved a poison message in the transaction. */
    @Override
    public void close() throws JMSException {
        try {
            session.rollback();
        } catch (JMSException e) {
            Quietly.close(session);
            throw e;
        }
        idle.addFirst(session);
    }
}
