// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import io.github.backstop.platform.DispatchThread;
import io.github.backstop.ra.inbound.ConsumerPause;
import io.github.backstop.ra.inbound.ConsumerWatch;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.InboundLog;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.PortDestination;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.ServerSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;

/** Offers the loop's sessions to IBM's connection consumer, which loads each with a reference to one message. */
final class AsfFinder implements Finder, ConsumerPause.Target {

    private final DeliveryLoop loop;
    private final DispatchThread thread;
    private volatile ConnectionConsumer consumer; // written under this; null while there is none
    private Sessions sessions; // guarded by this; those of the consumer
    private PortDestination destination; // guarded by this; of the latest consumer
    private String condition; // guarded by this; its selector

    AsfFinder(DeliveryLoop loop) {
        this.loop = loop;
        thread = new DispatchThread(name -> InboundLog.UNKNOWN_THREAD.log(loop.source().port(), name));
    }

    @Override
    public void start() throws JMSException {
        loop.consumerPause().applyTo(this);
        open(loop.source().destination(), loop.source().selector());
        new ConsumerWatch(loop, () -> consumer != null && thread.hasEnded() && !loop.isMuted(),
                "IBM's connection consumer ended without reporting an error").start();
        loop.consumerLogin().guard(this::reopen);
    }

    private synchronized void open(PortDestination from, String selector) throws JMSException {
        destination = from;
        condition = selector;
        sessions = new Sessions(this);
        consumer = from.connectionConsumer(loop.connection(), selector, sessions);
    }

    private synchronized void reopen(PortDestination from, String selector) throws JMSException {
        if (loop.isOpen()) {
            close();
            thread.forget();
            open(from, selector);
        }
    }

    @Override
    public synchronized void reopen() throws JMSException {
        reopen(destination, condition);
    }

    @Override
    public synchronized void close() throws JMSException {
        ConnectionConsumer old = consumer;
        consumer = null;
        if (old != null) {
            try {
                old.close();
            } finally {
                sessions.finder = null;
            }
        }
    }

    /** IBM's client keeps a connection that broke within a branch, so this lets go of the port at the close. */
    private static final class Sessions implements ServerSessionPool {
        private volatile AsfFinder finder;

        Sessions(AsfFinder finder) {
            this.finder = finder;
        }

        @Override
        public ServerSession getServerSession() throws JMSException {
            AsfFinder open = finder;
            if (open == null) {
                throw new JMSException("the listener port is stopping");
            }
            open.thread.noteCurrent();
            open.loop.consumerPause().beginDispatch();
            return new Offer(open.loop, open.loop.takeSession());
        }
    }

    private record Offer(DeliveryLoop loop, PooledSession session) implements ServerSession {
        @Override
        public Session getSession() {
            return session.jms();
        }

        /**
         * The client marks the next message when this returns. If no session were free, that message would overtake
         * one that is rolled back, or be moved while the port is stopping.
         */
        @Override
        public void start() throws JMSException {
            loop.dispatch(session, LoadedMessage::fetch);
            do {
                loop.awaitSession();
            } while (!loop.consumerPause().endDispatch());
        }
    }
}
