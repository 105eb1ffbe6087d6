// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.sending.Lender;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.support.RandomXid;
import io.github.backstop.ra.xa.CompletingXaResource;
import io.github.backstop.runtime.PortTime;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A JMS session of a delivery loop. Used by one thread at a time. */
public final class PooledSession {

    private final Session session;
    private final CompletingXaResource resource; // null unless it is an XA session
    private final Lender lender; // in front of the resource
    private final boolean local;
    private final MessageSource source;
    private final PortTime time;
    private final Map<String, MessageConsumer> kept = new HashMap<>(); // by selector
    private PortDestination otherDestination; // null while the session reads the port's own
    private MessageConsumer consumer;
    private String selector; // of the consumer
    private boolean hasBuffers;
    private long lastGetNanos;
    boolean lastDeliverySucceeded;
    MessageConsumer directConsumer; // null until the first direct receive
    PooledSession localTwin; // null unless this XA session has met a backlog with localTransaction=true
    LocalBranch localBranch; // null unless this is such a twin, or the port has no XA sessions

    PooledSession(Session session, CompletingXaResource resource, Lender lender, boolean local, MessageSource source,
                  PortTime time) {
        this.time = time;
        this.session = session;
        this.resource = resource;
        this.lender = lender;
        this.local = local;
        this.source = source;
        lastGetNanos = time.nanos();
    }

    public Session jms() {
        return session;
    }

    CompletingXaResource resource() {
        return resource;
    }

    /** Returns what the server enlists; null without a global transaction. */
    public Lender lender() {
        return lender;
    }

    /** Returns whether the server completes its units of work. */
    public boolean isXa() {
        return lender != null;
    }

    public boolean isLocallyTransacted() {
        return local;
    }

    /** The session has got a message. */
    void usedBuffers() {
        hasBuffers = true;
        lastGetNanos = time.nanos();
    }

    boolean hasBuffers() {
        return hasBuffers;
    }

    boolean isUnusedFor(Duration period) {
        return time.nanos() - lastGetNanos > period.toNanos();
    }

    boolean hasDirectConsumer() {
        return directConsumer != null || (localTwin != null && localTwin.directConsumer != null);
    }

    /** Runs a get that finds nothing. An XA session may get only in a branch, so it is given an empty one. */
    <T> T outsideDelivery(ContextLoader.JmsCall<T> get) throws JMSException {
        if (resource == null) {
            return get.call();
        }
        Xid branch = new RandomXid();
        try {
            resource.start(branch, XAResource.TMNOFLAGS);
            try {
                return get.call();
            } finally {
                resource.end(branch, XAResource.TMSUCCESS);
                resource.rollback(branch);
            }
        } catch (XAException e) {
            JMSException failure = new JMSException("an empty transaction failed with XA error " + e.errorCode);
            failure.initCause(e);
            throw failure;
        }
    }

    /** Call it after each container transaction. Returns whether the session is out of it. */
    boolean leaveTransaction() {
        return localBranch == null ? resource.isIdle() : localBranch.finish();
    }

    /** Replaces the port's destination. Call it before the first consumer opens. */
    public void receiveFrom(PortDestination other) {
        otherDestination = other;
    }

    private PortDestination destination() {
        return otherDestination == null ? source.destination() : otherDestination;
    }

    /** Returns the session's own consumer of the port's destination, and opens it if necessary. */
    public MessageConsumer consumer() throws JMSException {
        return consumer == null ? consumer(source.selector()) : consumer;
    }

    /** As {@link #consumer()}, but replaces one that has another selector. Null selects every message. */
    public MessageConsumer consumer(String wanted) throws JMSException {
        if (!Objects.equals(wanted, selector)) {
            closeConsumer();
        }
        if (consumer == null) {
            consumer = destination().consumer(session, wanted);
            selector = wanted;
        }
        return consumer;
    }

    /** Returns a further consumer with this selector, which stays open as long as the session. */
    public MessageConsumer keptConsumer(String wanted) throws JMSException {
        MessageConsumer open = kept.get(wanted);
        if (open == null) {
            open = destination().consumer(session, wanted);
            kept.put(wanted, open);
        }
        return open;
    }

    /** Returns null if the session has no consumer of its own. */
    MessageConsumer consumerIfOpen() {
        return consumer;
    }

    public void closeConsumer() throws JMSException {
        if (consumer != null) {
            consumer.close();
            consumer = null;
        }
    }
}
