// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.mq.MqFailure;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.ServerSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** A pool of one session with local transactions, all of which are rolled back. */
final class LocalServerSession implements ServerSessionPool, ServerSession, AutoCloseable {
    private final Connection connection;
    private final Session session;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Semaphore idle = new Semaphore(1);

    /** @param deliveries told of each message */
    LocalServerSession(Connection connection, Runnable deliveries) throws JMSException {
        this.connection = connection;
        session = connection.createSession(true, Session.SESSION_TRANSACTED);
        session.setMessageListener(message -> {
            deliveries.run();
            try {
                session.rollback();
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Override
    public ServerSession getServerSession() {
        idle.acquireUninterruptibly();
        return this;
    }

    @Override
    public Session getSession() {
        return session;
    }

    @Override
    public void start() {
        thread.execute(() -> {
            try {
                session.run();
            } finally {
                idle.release();
            }
        });
    }

    /** The connection comes first, because its close waits for the session. */
    @Override
    public void close() throws JMSException {
        try {
            connection.close();
        } catch (JMSException e) {
            // IBM's client can refuse its own call to suspend the consumer. The adapter expects that too.
            if (MqFailure.of(e).reason() != MqFailure.OPERATION_NOT_ALLOWED) {
                throw e;
            }
        } finally {
            thread.shutdown();
        }
    }
}
