// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.JMSException;
import jakarta.jms.Session;

/**
 * A producer, consumer or browser of the client that follows the application from transaction to transaction. Only one
 * is open at a time: two would lock each other out of an exclusive queue or a durable subscription.
 */
final class PerSession<T extends AutoCloseable> {
    private record Opened<T>(Lease lease, Session session, T resource) { }

    private final Factory<T> factory;
    private volatile Opened<T> opened;

    PerSession(Factory<T> factory) {
        this.factory = factory;
    }

    /** The one of the present transaction. */
    T get(Lease lease) throws JMSException {
        return get(lease, lease.session());
    }

    T get(Lease lease, Session session) throws JMSException {
        if (!isOpenOn(session)) {
            close();
            opened = new Opened<>(lease, session, factory.create(session));
            lease.add(opened.resource());
        }
        return opened.resource();
    }

    boolean isOpenOn(Session session) {
        return opened != null && opened.session() == session && opened.lease().holds(opened.resource());
    }

    void close() {
        Opened<T> last = opened;
        if (last != null && last.lease().holds(last.resource())) {
            last.lease().discard(last.resource());
        }
    }

    /** Makes one on a session of the client. */
    @FunctionalInterface
    interface Factory<T> {
        T create(Session session) throws JMSException;
    }
}
