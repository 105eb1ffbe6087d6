// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.JMSException;
import jakarta.jms.Session;

/**
 * A producer, consumer or browser of the client that follows the application from transaction to transaction. Only one
 * is open at a time: two would lock each other out of an exclusive queue or a durable subscription.
 */
final class PerSession<T extends AutoCloseable> {
    private record Opened<T>(Lease lease, Object scope, T resource) { }

    private final Factory<T> factory;
    private final boolean reopens;
    private volatile Opened<T> opened;
    private boolean outlivedResource; // which shows that the application has kept this object

    PerSession(Factory<T> factory) {
        this(factory, true);
    }

    /** @param reopens false if closing it would lose messages */
    PerSession(Factory<T> factory, boolean reopens) {
        this.factory = factory;
        this.reopens = reopens;
    }

    /** The one of the present transaction. */
    T get(Lease lease) throws JMSException {
        return get(lease, lease.session());
    }

    T get(Lease lease, Session session) throws JMSException {
        return get(lease, session, () -> factory.create(session));
    }

    /** @param scope the session, or whatever else the resource ends with */
    T get(Lease lease, Object scope, ContextLoader.JmsCall<T> open) throws JMSException {
        if (!isOpenOn(scope)) {
            outlivedResource |= opened != null && !opened.lease().holds(opened.resource());
            close();
            opened = new Opened<>(lease, scope, open.call());
            if (reopens && !outlivedResource) {
                lease.addExpendable(opened.resource());
            } else {
                lease.add(opened.resource());
            }
        }
        return opened.resource();
    }

    @SuppressWarnings("ReferenceEquality") // the client's sessions compare as maps of their properties
    boolean isOpenOn(Object scope) {
        return opened != null && opened.scope() == scope && opened.lease().holds(opened.resource());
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
