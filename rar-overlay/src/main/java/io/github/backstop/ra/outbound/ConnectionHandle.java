// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A connection as the application holds it. At most one session at a time, and nothing that would take threads or
 * settings out of the server's hands: Jakarta EE platform 10, EE.6.7; Jakarta Messaging 3.1, {@link Connection}.
 *
 * <p>It holds no pooled connection; its session does. So it can be kept in a field, and each new session joins the
 * transaction in which it is created.
 */
final class ConnectionHandle implements QueueConnection, TopicConnection {
    private final BackstopConnectionFactory factory;
    private final UserRequest user;
    private final TemporaryDestinations temporaries = new TemporaryDestinations();
    private final CountDownLatch started = new CountDownLatch(1);
    // written under this
    private volatile SessionHandle session;
    private volatile boolean closed;

    ConnectionHandle(BackstopConnectionFactory factory, UserRequest user) {
        this.factory = factory;
        this.user = user;
    }

    TemporaryDestinations temporaries() {
        return temporaries;
    }

    boolean isStarted() {
        return started.getCount() == 0;
    }

    void awaitStart(long millis) throws JMSException {
        try {
            started.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JMSException("interrupted while waiting for Connection.start", null, e);
        }
    }

    private void checkOpen() throws IllegalStateException {
        if (closed) {
            throw new IllegalStateException("the connection is closed");
        }
    }

    synchronized SessionHandle openSession(SessionHandle.Api api, int acknowledgeMode) throws JMSException {
        checkOpen();
        if (session != null && !session.binding().isClosed()) {
            throw new IllegalStateException("only one session at a time may be open on a connection here: close the "
                    + "other one, or make another connection");
        }
        session = new SessionHandle(this, new SessionBinding(factory, user), api, acknowledgeMode);
        return session;
    }

    @Override
    public Session createSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return openSession(SessionHandle.Api.CLASSIC, acknowledgeMode);
    }

    @Override
    public QueueSession createQueueSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return openSession(SessionHandle.Api.QUEUE, acknowledgeMode);
    }

    @Override
    public TopicSession createTopicSession(boolean transacted, int acknowledgeMode) throws JMSException {
        return openSession(SessionHandle.Api.TOPIC, acknowledgeMode);
    }

    @Override
    public Session createSession(int sessionMode) throws JMSException {
        return createSession(sessionMode == Session.SESSION_TRANSACTED, sessionMode);
    }

    @Override
    public Session createSession() throws JMSException {
        return createSession(false, Session.AUTO_ACKNOWLEDGE);
    }

    @Override
    public String getClientID() throws JMSException {
        return inquire(lease -> lease.physical().client().get().getClientID());
    }

    @Override
    public ConnectionMetaData getMetaData() throws JMSException {
        return inquire(lease -> lease.physical().client().get().getMetaData());
    }

    /** Uses the session's lease if there is one: asking for a second could wait for ever on a full pool. */
    private <T> T inquire(SessionBinding.Operation<T> inquiry) throws JMSException {
        checkOpen();
        SessionHandle open = session;
        if (open != null && !open.binding().isClosed()) {
            return open.binding().inquire(inquiry);
        }
        try (Lease lease = factory.allocate(user)) {
            return inquiry.run(lease);
        }
    }

    @Override
    public void start() throws JMSException {
        checkOpen();
        started.countDown();
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (session != null) {
                session.close();
            }
        } finally {
            temporaries.deleteAll();
        }
    }

    // ---- the server's business

    @Override
    public ExceptionListener getExceptionListener() throws JMSException {
        checkOpen();
        return null;
    }

    @Override
    public void setExceptionListener(ExceptionListener listener) throws JMSException {
        throw Forbidden.method("Connection.setExceptionListener");
    }

    @Override
    public void setClientID(String clientId) throws JMSException {
        throw Forbidden.method("Connection.setClientID");
    }

    @Override
    public void stop() throws JMSException {
        throw Forbidden.method("Connection.stop");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Destination destination, String selector, ServerSessionPool pool,
                                                       int maxMessages) throws JMSException {
        throw Forbidden.method("Connection.createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Queue queue, String selector, ServerSessionPool pool, int max)
            throws JMSException {
        throw Forbidden.method("QueueConnection.createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createConnectionConsumer(Topic topic, String selector, ServerSessionPool pool, int max)
            throws JMSException {
        throw Forbidden.method("TopicConnection.createConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createSharedConnectionConsumer(Topic topic, String name, String selector,
                                                             ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw Forbidden.method("Connection.createSharedConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createDurableConnectionConsumer(Topic topic, String name, String selector,
                                                              ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw Forbidden.method("Connection.createDurableConnectionConsumer");
    }

    @Override
    public ConnectionConsumer createSharedDurableConnectionConsumer(Topic topic, String name, String selector,
                                                                    ServerSessionPool pool, int maxMessages)
            throws JMSException {
        throw Forbidden.method("Connection.createSharedDurableConnectionConsumer");
    }
}
