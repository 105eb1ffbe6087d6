// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.host;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.overlay.LocalEndpointFactory;
import io.github.backstop.ra.sending.Loan;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.lang.reflect.Method;
import javax.transaction.xa.XAResource;

/** Gives a host's listener each message with its session. It has no state, so it is its own endpoint. */
public final class HostEndpoints implements LocalEndpointFactory, MessageEndpoint, MessageListener {

    /** The host's listener. */
    @FunctionalInterface
    public interface Target {
        void onMessage(Message message, Session session) throws JMSException;
    }

    private final String port;
    private final ConnectionSettings connection;
    private final Class<?> type;
    private final Target target;
    private final HostThreads threads;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /** @param type the application's class that handles the messages */
    public HostEndpoints(String port, ConnectionSettings connection, Class<?> type, Target target,
                         HostThreads threads) {
        this.port = port;
        this.connection = connection;
        this.type = type;
        this.target = target;
        this.threads = threads;
    }

    /** Returns the threads for this port's deliveries. */
    public HostThreads threads() {
        return threads;
    }

    @Override
    public void onMessage(Message message) {
        Loan loan = Loan.current().orElseThrow();
        DeliverySession session = DeliverySession.enter(loan, port, connection);
        try {
            call(message, session, loan);
        } catch (JMSException e) {
            throw new JMSRuntimeException(e.getMessage(), e.getErrorCode(), e);
        } finally {
            DeliverySession.leave();
        }
    }

    private void call(Message message, DeliverySession session, Loan loan) throws JMSException {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            target.onMessage(message, session.proxy());
        } catch (Throwable e) { // a listener in Kotlin can throw any checked exception
            if (session.fate() != DeliverySession.Fate.COMMITTED) {
                throw e;
            }
            HostMessages.FAILED_AFTER_COMMIT.log(port, e.getClass().getName());
            loan.session().rollback(); // the message is gone, so the port must not wait for it or move it
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        if (session.fate() == DeliverySession.Fate.ROLLED_BACK) {
            loan.session().commit(); // what the listener has sent since
            throw new IllegalStateException("the listener has rolled its session back");
        }
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource none) {
        return this;
    }

    @Override
    public MessageEndpoint createEndpoint(XAResource none, long timeout) {
        return this;
    }

    @Override
    public String getActivationName() {
        return type.getName();
    }

    @Override
    public Class<?> getEndpointClass() {
        return type;
    }

    @Override
    public void beforeDelivery(Method method) { }

    @Override
    public void afterDelivery() { }

    @Override
    public void release() { }
}
