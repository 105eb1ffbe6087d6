// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.github.backstop.ra.server.TestTransaction;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import javax.transaction.xa.XAResource;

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
            case "createSession" -> session;
            case "close" -> null;
            default -> call(connection, method, arguments);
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
