// SPDX-License-Identifier: Apache-2.0
package com.ibm.mq.jakarta.connector;

import com.ibm.mq.MQException;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl;
import com.ibm.mq.jakarta.jms.MQTopic;
import com.ibm.mq.jakarta.jms.MQXAConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.ServerSession;
import jakarta.jms.XAConnection;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * One connection of the stand-in: the real client's connection consumer, with up to maxPoolDepth sessions that are
 * created when they are needed. That consumer itself moves a message at BOTHRESH.
 */
final class StandInConsumer {
    final StandInEndpoint endpoint;
    final XAConnection connection;
    private final ConnectionConsumer consumer;
    // guarded by this
    private final Deque<StandInSession> idle = new ArrayDeque<>();
    private int busy;
    private int running;
    private boolean closed;

    StandInConsumer(StandInEndpoint endpoint) throws JMSException {
        this.endpoint = endpoint;
        connection = connect(endpoint.spec);
        try {
            String clientId = connectionProperties(endpoint.spec).getClientId();
            if (clientId != null) {
                connection.setClientID(clientId);
            }
            connection.setExceptionListener(failure -> {
                if (isBrokenConnection(failure)) {
                    endpoint.connectionBroke(this);
                }
            });
            consumer = consume(endpoint.spec);
            connection.start();
        } catch (JMSException e) {
            closeQuietly(connection);
            throw e;
        }
    }

    private ConnectionConsumer consume(ActivationSpecImpl spec) throws JMSException {
        if (spec.getSubscriptionDurability().equals("Durable")) {
            return connection.createDurableConnectionConsumer(new MQTopic(spec.getDestination()),
                    spec.getSubscriptionName(), spec.getMessageSelector(), this::take, 1);
        }
        return connection.createConnectionConsumer(queue(spec), spec.getMessageSelector(), this::take, 1);
    }

    private static ActivationSpecImpl connectionProperties(ActivationSpecImpl spec) throws JMSException {
        String lookup = spec.getConnectionFactoryLookup();
        try {
            return lookup == null ? spec : InitialContext.<StandInFactory>doLookup(lookup).properties();
        } catch (NamingException e) {
            throw new JMSException("nothing is bound to " + lookup, null, e);
        }
    }

    static XAConnection connect(ActivationSpecImpl ofBean) throws JMSException {
        ActivationSpecImpl spec = connectionProperties(ofBean);
        MQXAConnectionFactory factory = new MQXAConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList(Objects.requireNonNullElse(spec.getConnectionNameList(),
                spec.getHostName() + "(" + spec.getPort() + ")"));
        factory.setChannel(spec.getChannel());
        factory.setQueueManager(spec.getQueueManager());
        factory.setSSLCipherSuite(spec.getSslCipherSuite());
        if (spec.getSslSocketFactory() != null) {
            factory.setSSLSocketFactory(socketFactory(spec.getSslSocketFactory()));
        }
        factory.setMsgBatchSize(1);
        return spec.getUserName() == null ? factory.createXAConnection()
                : factory.createXAConnection(spec.getUserName(), spec.getPassword());
    }

    /** @param text a class name, and its constructor's argument in parentheses */
    private static Object socketFactory(String text) throws JMSException {
        String[] parts = text.split("[()]", -1);
        try {
            return Class.forName(parts[0]).getConstructor(String.class).newInstance(parts[1]);
        } catch (ReflectiveOperationException e) {
            throw new JMSException("sslSocketFactory cannot be created", null, e);
        }
    }

    private static Queue queue(ActivationSpecImpl spec) throws JMSException {
        String lookup = spec.getUseJNDI() && spec.getDestinationLookup() == null ? spec.getDestination()
                : spec.getDestinationLookup();
        try {
            return new MQQueue(lookup == null ? spec.getDestination()
                    : InitialContext.<Queue>doLookup(lookup).getQueueName());
        } catch (NamingException e) {
            throw new JMSException("nothing is bound to " + lookup, null, e);
        }
    }

    private static boolean isBrokenConnection(JMSException failure) {
        return failure.getLinkedException() instanceof MQException mq && Set.of(CMQC.MQRC_CONNECTION_BROKEN,
                CMQC.MQRC_Q_MGR_QUIESCING, CMQC.MQRC_Q_MGR_STOPPING, CMQC.MQRC_CONNECTION_QUIESCING,
                CMQC.MQRC_Q_MGR_NOT_AVAILABLE).contains(mq.getReason());
    }

    private ServerSession take() throws JMSException {
        StandInSession session;
        synchronized (this) {
            awaitSession();
            if (closed) {
                throw new JMSException("the pool is closed");
            }
            busy++;
            session = idle.poll();
        }
        return session == null ? new StandInSession(this) : session;
    }

    synchronized void awaitSession() {
        await(() -> closed || busy < endpoint.spec.getMaxPoolDepth());
    }

    /** Returns false if the session must not begin a delivery any more. */
    synchronized boolean enter() {
        running += closed ? 0 : 1;
        return !closed;
    }

    synchronized void leave() {
        running--;
        notifyAll();
    }

    /** @param session null if it has been closed */
    synchronized void giveBack(StandInSession session) {
        busy--;
        if (session != null) {
            idle.push(session);
        }
        notifyAll();
    }

    /** Returns false once the consumer is closed. */
    synchronized boolean pause(long millis) {
        try {
            if (!closed) {
                wait(millis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return !closed;
    }

    private synchronized void await(BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void stopDelivering() {
        closed = true;
        notifyAll();
    }

    /** Waits for the deliveries in flight. */
    void close() {
        stopDelivering();
        closeQuietly(consumer::close);
        await(() -> running == 0);
        synchronized (this) {
            idle.forEach(StandInSession::releaseEndpoint);
        }
        closeQuietly(connection);
    }

    static void closeQuietly(AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (Exception broken) {
            // the queue manager has let go of it already
        }
    }
}
