// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.common.DaemonThreads;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.lang.ref.Cleaner;

/**
 * Where a session with CLIENT_ACKNOWLEDGE receives outside the server's transactions. A message acknowledges on the
 * client's session that has received it, unseen by the adapter. So that session is never pooled, and outlasts the
 * leases: an application may run a transaction between a receive and its acknowledgement.
 */
final class Acknowledgements {
    private volatile Receiver receiver; // null before the first consumer
    private volatile Message last; // null if nothing was received since the last acknowledge or recover
    private volatile Cleaner.Cleanable whenDropped = () -> { };

    /** Keeps its connection open, unless that is lost or the queue manager is waiting for it to close. */
    private static final class Receiver implements ExceptionListener {
        private final ClientConnection client;
        private volatile Session session;
        private volatile boolean lost;
        private volatile boolean closed;

        Receiver(ClientConnection client) {
            this.client = client;
        }

        void open() throws JMSException {
            if (!client.retain(this)) {
                throw new IllegalStateException("the connection to the queue manager is closed");
            }
            try {
                session = client.logIn(() -> client.get().createSession(false, Session.CLIENT_ACKNOWLEDGE));
            } catch (JMSException | RuntimeException e) {
                close();
                throw e;
            }
        }

        @Override
        public void onException(JMSException cause) {
            lost = true;
            client.release(this);
        }

        boolean isOpen() {
            return !lost && !closed;
        }

        /** The cleaner's own thread refuses the context class loader that IBM's client needs. */
        void closeIfDropped() {
            if (!closed) {
                DaemonThreads.detached("backstop-dropped-session", this::close).start();
            }
        }

        /** Returns what was not acknowledged to its queues. */
        void close() {
            closed = true;
            if (session != null) {
                Quietly.close(session);
            }
            client.release(this);
        }
    }

    /** No pool takes back what an application never closes. The thread starts with the first such session. */
    private static final class Dropped {
        static final Cleaner CLEANER = Cleaner.create();

        private Dropped() { }
    }

    /** Use it only under the connection's lock. */
    Session session(Lease lease) throws JMSException {
        if (receiver == null || !receiver.isOpen()) {
            closeReceiver();
            Receiver opened = new Receiver(lease.physical().client());
            opened.open();
            whenDropped = Dropped.CLEANER.register(this, opened::closeIfDropped);
            receiver = opened;
        }
        return receiver.session;
    }

    void received(Message message) {
        last = message;
    }

    void acknowledge() throws JMSException {
        Message received = last;
        last = null;
        if (received != null) {
            received.acknowledge();
        }
    }

    void recover() throws JMSException {
        last = null;
        if (receiver != null && receiver.isOpen()) {
            receiver.session.recover();
        }
    }

    void close() {
        last = null;
        closeReceiver();
    }

    private void closeReceiver() {
        if (receiver != null) {
            receiver.close();
            whenDropped.clean();
        }
    }
}
