// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.backstop.ra.server.TestTransaction;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.TextMessage;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import javax.transaction.xa.XAResource;
import org.apache.activemq.artemis.jms.client.ActiveMQMessageConsumer;
import org.apache.activemq.artemis.ra.ActiveMQRAMessage;
import org.apache.activemq.artemis.ra.ActiveMQRASession;
import org.apache.activemq.artemis.ra.ActiveMQRATextMessage;

/** A server's UserTransaction, and its pool, whose connections join the thread's transaction. */
final class ServerTransactions {
    private ServerTransactions() {
    }

    static UserTransaction userTransaction() {
        return proxy(UserTransaction.class, (self, method, arguments) -> {
            if (method.getName().equals("begin")) {
                new TestTransaction().begin();
            } else if (method.getName().equals("rollback")) {
                TestTransaction.current().orElseThrow().setRollbackOnly();
            }
            if (Set.of("commit", "rollback").contains(method.getName())) {
                TestTransaction.current().orElseThrow().commitAll();
            }
            return null;
        });
    }

    static ConnectionFactory pool(Broker broker) {
        return proxy(ConnectionFactory.class, (self, method, arguments) -> TestTransaction.current().isEmpty()
                ? call(broker.factory(), method, arguments)
                : enlisted(broker.xaFactory().createXAConnection(), TestTransaction.current().orElseThrow()));
    }

    private static Connection enlisted(XAConnection connection, TestTransaction transaction) throws JMSException {
        XASession session = connection.createXASession();
        XAResource resource = session.getXAResource();
        transaction.enlist(proxy(XAResource.class, (self, method, arguments) ->
                method.getName().equals("isSameRM") ? Boolean.FALSE : call(resource, method, arguments)));
        transaction.whenOver(settled -> assertThatCode(connection::close).doesNotThrowAnyException());
        return proxy(Connection.class, (self, method, arguments) -> switch (method.getName()) {
            case "createSession" -> pooled(session);
            case "close" -> null;
            default -> call(connection, method, arguments);
        });
    }

    /** A consumer from the pool of Artemis's adapter wraps each message, and its browser does not. */
    private static XASession pooled(XASession session) {
        return proxy(XASession.class, (self, method, arguments) -> {
            Object made = call(session, method, arguments);
            return made instanceof ActiveMQMessageConsumer consumer ? wrapping(consumer) : made;
        });
    }

    private static MessageConsumer wrapping(MessageConsumer consumer) {
        ActiveMQRASession owner = new ActiveMQRASession(null, null);
        return proxy(MessageConsumer.class, (self, method, arguments) -> {
            Object got = call(consumer, method, arguments);
            if (got instanceof TextMessage text) {
                return new ActiveMQRATextMessage(text, owner);
            }
            return got instanceof Message message ? new ActiveMQRAMessage(message, owner) : got;
        });
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(ServerTransactions.class.getClassLoader(), new Class<?>[] {type},
                handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
