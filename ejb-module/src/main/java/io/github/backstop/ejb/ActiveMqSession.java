// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import jakarta.jms.Message;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The session of ActiveMQ Classic's adapter that is delivering on this thread. The application cannot see the adapter's
 * classes, so their public methods are called by reflection.
 */
final class ActiveMqSession {

    private static final String MESSAGES = "org.apache.activemq.command.";
    private static final String ADAPTER = "org.apache.activemq.ra.";
    private static final String SERVER_SESSION = ADAPTER + "ServerSessionImpl";
    private static final String CONTEXT = ADAPTER + "InboundContextSupport";
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final Object session;
    private final Object connection;
    private final Object transaction;

    private ActiveMqSession(Object session) {
        this.session = session;
        connection = call(session, "getConnection");
        transaction = call(session, "getTransactionContext");
    }

    static boolean isActiveMq(Message message) {
        return message.getClass().getName().startsWith(MESSAGES);
    }

    /** Empty if another adapter is delivering. The stack leads to the adapter's class loader on any server. */
    static Optional<ActiveMqSession> current() {
        List<Class<?>> callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getClassName().startsWith(ADAPTER))
                        .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass).toList());
        Optional<Class<?>> session = callers.stream().filter(type -> type.getName().equals(SERVER_SESSION)).findFirst();
        if (session.isEmpty() && !callers.isEmpty() && !WARNED.getAndSet(true)) {
            EjbMessage.UNKNOWN_ACTIVEMQ.log(SERVER_SESSION);
        }
        return session.map(type -> inboundContext(type.getClassLoader()))
                .map(context -> new ActiveMqSession(call(context, "getSession")));
    }

    private static Object inboundContext(ClassLoader adapter) {
        try {
            return Class.forName(CONTEXT, true, adapter).getMethod("getActiveSessionAndProducer").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot find the session of ActiveMQ's adapter", e);
        }
    }

    /** Returns whether the message is acknowledged even if the bean throws. Behind a port it is in a transaction. */
    boolean acknowledgesFailures() {
        return transaction != null && !is(transaction, "isInTransaction");
    }

    /** With useRAManagedTransaction=true the adapter commits its own transaction, however the bean's has ended. */
    void rollBackLocalTransaction() {
        if (transaction != null && is(transaction, "isInLocalTransaction")) {
            call(session, "rollback");
        }
    }

    /** Returns whether an acknowledgement can still reach the broker. A closed session still sends its last one. */
    boolean isConnected() {
        return !is(connection, "isClosed") && !is(connection, "isTransportFailed");
    }

    /**
     * Returns what the activation's redelivery policy waits before the next delivery.
     *
     * @param previous the last wait; empty before the first
     */
    Duration redeliveryDelay(Optional<Duration> previous) {
        Object policy = call(connection, "getRedeliveryPolicy");
        return Duration.ofMillis((Long) previous.map(last -> call(policy, "getNextRedeliveryDelay", last.toMillis()))
                .orElseGet(() -> call(policy, "getInitialRedeliveryDelay")));
    }

    /** Returns an unread message with the same id, headers and content. */
    static Message copy(Message message) {
        return (Message) call(message, "copy");
    }

    /** Raises JMSXDeliveryCount and sets JMSRedelivered. */
    static void markRedelivered(Message message) {
        call(message, "incrementRedeliveryCounter");
    }

    private static boolean is(Object target, String name) {
        return (Boolean) call(target, name);
    }

    private static Object call(Object target, String name, Object... arguments) {
        try {
            Class<?>[] types = new Class<?>[arguments.length];
            Arrays.fill(types, long.class);
            Method method = target.getClass().getMethod(name, types);
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + name + " of " + target.getClass().getName(), e);
        }
    }
}
