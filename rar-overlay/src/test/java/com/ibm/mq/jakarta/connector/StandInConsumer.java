// SPDX-License-Identifier: Apache-2.0
package com.ibm.mq.jakarta.connector;

import com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jakarta.jms.MQXAConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ServerSession;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkException;
import jakarta.resource.spi.work.WorkManager;
import java.lang.reflect.Method;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;

/** The stand-in's delivery: the real client's connection consumer with a pool of maxPoolDepth sessions. */
final class StandInConsumer {
    private final MessageEndpointFactory endpoints;
    private final WorkManager work;
    private final Method onMessage = MessageListener.class.getMethod("onMessage", Message.class);
    private final BlockingQueue<ServerSession> idle = new LinkedBlockingQueue<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final int depth;
    private final XAConnection connection;
    private final ConnectionConsumer consumer;

    StandInConsumer(ActivationSpecImpl spec, MessageEndpointFactory endpoints, WorkManager work)
            throws JMSException, NoSuchMethodException {
        this.endpoints = endpoints;
        this.work = work;
        depth = spec.getMaxPoolDepth();
        connection = connect(spec);
        for (int i = 0; i < depth; i++) {
            idle.add(new PooledSession(endpoints.isDeliveryTransacted(onMessage)));
        }
        consumer = connection.createConnectionConsumer(new MQQueue(spec.getDestination()), null, this::take, 1);
        connection.start();
    }

    static XAConnection connect(ActivationSpecImpl spec) throws JMSException {
        MQXAConnectionFactory factory = new MQXAConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList(spec.getHostName() + "(" + spec.getPort() + ")");
        factory.setChannel(spec.getChannel());
        factory.setQueueManager(spec.getQueueManager());
        factory.setSSLCipherSuite(spec.getSslCipherSuite());
        factory.setMsgBatchSize(1);
        return factory.createXAConnection();
    }

    private ServerSession take() throws JMSException {
        try {
            return idle.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JMSException("interrupted");
        }
    }

    void close() {
        closed.countDown();
        try (connection) {
            consumer.close();
            for (int i = 0; i < depth; i++) {
                take();
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    private final class PooledSession implements ServerSession, Work {
        private final Session session;
        private final XAResource resource;
        private MessageEndpoint endpoint;

        PooledSession(boolean transacted) throws JMSException {
            session = transacted ? connection.createXASession()
                    : connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            resource = transacted ? ((XASession) session).getXAResource() : null;
            session.setMessageListener(message -> ((MessageListener) endpoint).onMessage(message));
        }

        @Override
        public Session getSession() {
            return session;
        }

        @Override
        public void start() throws JMSException {
            try {
                work.scheduleWork(this);
            } catch (WorkException e) {
                idle.add(this);
                throw new JMSException("no thread", null, e);
            }
            // the client reads ahead when this returns, and the next message would overtake one that rolls back
            idle.add(take());
        }

        @Override
        public void run() {
            try {
                boolean done = closed.getCount() == 0;
                while (!done) {
                    done = deliver() || closed.await(50, TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                idle.add(this);
            }
        }

        /** Returns false if the endpoint refused before the message was read. */
        private boolean deliver() {
            boolean begun = false;
            endpoint = null;
            try {
                endpoint = endpoints.createEndpoint(resource);
                endpoint.beforeDelivery(onMessage);
                begun = true;
                try {
                    session.run();
                } finally {
                    endpoint.afterDelivery();
                }
            } catch (ResourceException | NoSuchMethodException | RuntimeException e) {
                // the message is still on its queue, or back on it
            } finally {
                if (endpoint != null) {
                    endpoint.release();
                }
            }
            return begun;
        }

        @Override
        public void release() {
            // a delivery ends by itself
        }
    }
}
