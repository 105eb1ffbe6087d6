// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Makes {@code acknowledge()} commit the port's session during one delivery. A transacted session ignores the call. */
final class Acknowledgement implements MethodInterceptor, AutoCloseable {
    private static final ThreadLocal<Acknowledgement> CURRENT = new ThreadLocal<>();

    private final ConnectionFactory connections;
    private Session session; // guarded by this; null once the delivery is over
    private boolean acknowledged; // guarded by this
    private volatile boolean holdsMessage; // from a consumer that the listener has opened

    private Acknowledgement(Session session, ConnectionFactory connections) {
        this.connections = connections;
        this.session = session;
    }

    /** The same thread must close it. */
    static Acknowledgement begin(Session session, ConnectionFactory connections) {
        Acknowledgement begun = new Acknowledgement(session, connections);
        CURRENT.set(begun);
        return begun;
    }

    /** The subclass is defined beside IBM's class, which a servlet container may have among its own libraries. */
    static boolean isPossible() {
        return ClassUtils.isVisible(ProxyFactory.class, MQConnectionFactory.class.getClassLoader());
    }

    /** Returns an instance of a subclass, since listeners cast to IBM's classes and send the message on. */
    Message watch(Message message) {
        ProxyFactory proxies = new ProxyFactory(message);
        proxies.setProxyTargetClass(true);
        proxies.setOpaque(true);
        proxies.addAdvice(this);
        Message watched = (Message) proxies.getProxy(message.getClass().getClassLoader());
        ReflectionUtils.shallowCopyFieldState(message, watched); // for whatever does not go through a method
        return watched;
    }

    Session watch(Session lent) {
        return (Session) proxy(lent);
    }

    private Object proxy(Object target) {
        ProxyFactory proxies = new ProxyFactory(target);
        proxies.setOpaque(true);
        proxies.addAdvice(this);
        return proxies.getProxy(Acknowledgement.class.getClassLoader());
    }

    @Override
    public Object invoke(MethodInvocation call) throws Throwable {
        switch (call.getMethod().getName()) {
            case "acknowledge" -> acknowledge();
            case "send", "publish" -> present().send(call);
            case "getAcknowledgeMode" -> {
                return Session.CLIENT_ACKNOWLEDGE;
            }
            case "getTransacted" -> {
                return false;
            }
            default -> {
                return present().follow(call.getThis(), call.proceed());
            }
        }
        return null;
    }

    /** A session or producer that the listener has kept works in the delivery of its thread. */
    private Acknowledgement present() {
        Acknowledgement current = CURRENT.get();
        return current != null && current.connections.equals(connections) ? current : this;
    }

    private Object follow(Object source, Object result) {
        if (source instanceof MessageConsumer && result instanceof Message further) {
            holdsMessage = true;
            return watch(further);
        }
        return result instanceof Session || result instanceof MessageConsumer || result instanceof MessageProducer
                ? proxy(result) : result;
    }

    private synchronized void acknowledge() throws JMSException {
        if (session != null) {
            session.commit();
            acknowledged = true;
            holdsMessage = false;
        }
    }

    /** An acknowledged message does not come again, so a later send must leave whatever follows it. */
    private synchronized void send(MethodInvocation call) throws Throwable {
        if (!acknowledged || session == null) {
            call.proceed();
        } else if (holdsMessage) {
            sendApart((MessageProducer) call.getThis(), call);
        } else {
            call.proceed();
            session.commit();
        }
    }

    /** A commit of the port's session would lose the further message, which the listener has not acknowledged. */
    private void sendApart(MessageProducer given, MethodInvocation call) throws Throwable {
        Method send = MessageProducer.class.getMethod("send", Stream.of(call.getMethod().getParameterTypes())
                .map(type -> Destination.class.isAssignableFrom(type) ? Destination.class : type)
                .toArray(Class<?>[]::new));
        try (Connection connection = connections.createConnection();
                Session apart = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
                MessageProducer producer = apart.createProducer(given.getDestination())) {
            producer.setDeliveryMode(given.getDeliveryMode());
            producer.setPriority(given.getPriority());
            producer.setTimeToLive(given.getTimeToLive());
            producer.setDeliveryDelay(given.getDeliveryDelay());
            AopUtils.invokeJoinpointUsingReflection(producer, send, call.getArguments());
        }
    }

    @Override
    public synchronized void close() {
        session = null;
        CURRENT.remove();
    }
}
