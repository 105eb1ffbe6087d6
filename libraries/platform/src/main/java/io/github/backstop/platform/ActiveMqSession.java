// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import io.github.backstop.platform.PrivateName.SeenFrom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The session of ActiveMQ Classic's adapter that is delivering on this thread. The application cannot see the adapter's
 * classes, so their public methods are called by reflection.
 */
public final class ActiveMqSession {

    private static final String MESSAGES = "org.apache.activemq.command.";
    private static final String ADAPTER = "org.apache.activemq.ra.";
    private static final AtomicBoolean CHECKED = new AtomicBoolean();

    private final Object session;
    private final Object connection;
    private final Object transaction;

    private interface Reflection {
        Object run() throws ReflectiveOperationException;
    }

    private ActiveMqSession(Object session) {
        this.session = session;
        connection = call(session, PrivateName.ACTIVEMQ_CONNECTION);
        transaction = call(session, PrivateName.ACTIVEMQ_TRANSACTION);
    }

    public static boolean isActiveMq(Object message) {
        return message.getClass().getName().startsWith(MESSAGES);
    }

    /** An interceptor has no start of its own, so it checks the names in its first delivery. */
    public static void checkNamesOnce() {
        if (!CHECKED.get() && !CHECKED.getAndSet(true)) {
            checkNames();
        }
    }

    static void checkNames() {
        List<Class<?>> callers = callers();
        if (callers.isEmpty()) {
            return;
        }
        if (serverSession(callers).isEmpty()) {
            PlatformMessage.UNKNOWN_ACTIVEMQ.log(PrivateName.ACTIVEMQ_SERVER_SESSION.className());
        }
        Product.ACTIVEMQ.check(SeenFrom.INTERCEPTOR, callers.get(0));
        Product.ACTIVEMQ.check(SeenFrom.MOVER, callers.get(0));
    }

    /** Empty if another adapter is delivering. */
    public static Optional<ActiveMqSession> current() {
        return serverSession(callers()).map(type -> inboundContext(type.getClassLoader()))
                .map(context -> new ActiveMqSession(call(context, PrivateName.ACTIVEMQ_SERVER_SESSION)));
    }

    /** The stack leads to the adapter's class loader on any server. */
    private static List<Class<?>> callers() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> frame.getClassName().startsWith(ADAPTER))
                        .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass).toList());
    }

    private static Optional<Class<?>> serverSession(List<Class<?>> callers) {
        return callers.stream().filter(type -> type.getName().equals(PrivateName.ACTIVEMQ_SERVER_SESSION.className()))
                .findFirst();
    }

    private static Object inboundContext(ClassLoader adapter) {
        PrivateName name = PrivateName.ACTIVEMQ_CONTEXT;
        return call(() -> Class.forName(name.className(), true, adapter).getMethod(name.member()).invoke(null),
                name.frame());
    }

    /** Returns whether the message is acknowledged even if the bean throws. Behind a port it is in a transaction. */
    public boolean acknowledgesFailures() {
        return transaction != null && !is(transaction, PrivateName.ACTIVEMQ_IN_TRANSACTION);
    }

    /** With useRAManagedTransaction=true the adapter commits its own transaction, however the bean's has ended. */
    public void rollBackLocalTransaction() {
        if (transaction != null && is(transaction, PrivateName.ACTIVEMQ_IN_LOCAL_TRANSACTION)) {
            call(() -> session.getClass().getMethod("rollback").invoke(session), "Session.rollback");
        }
    }

    /** Returns whether an acknowledgement can still reach the broker. A closed session still sends its last one. */
    public boolean isConnected() {
        return !is(connection, PrivateName.ACTIVEMQ_CLOSED) && !is(connection, PrivateName.ACTIVEMQ_FAILED);
    }

    /**
     * Returns what the activation's redelivery policy waits before the next delivery.
     *
     * @param previous the last wait; empty before the first
     */
    public Duration redeliveryDelay(Optional<Duration> previous) {
        Object policy = call(connection, PrivateName.ACTIVEMQ_POLICY);
        PrivateName next = PrivateName.ACTIVEMQ_NEXT_DELAY;
        return Duration.ofMillis((Long) previous
                .map(last -> call(() -> next.call(policy, long.class, last.toMillis()), next.frame()))
                .orElseGet(() -> call(policy, PrivateName.ACTIVEMQ_FIRST_DELAY)));
    }

    /** Returns an unread message with the same id, headers and content. */
    public static Object copy(Object message) {
        return call(message, PrivateName.ACTIVEMQ_COPY);
    }

    /** Raises JMSXDeliveryCount and sets JMSRedelivered. */
    public static void markRedelivered(Object message) {
        call(message, PrivateName.ACTIVEMQ_REDELIVERED);
    }

    /** Makes the send of this message wait for the broker's answer, also in a transaction. */
    public static void requireAnswer(Object message) throws ReflectiveOperationException {
        PrivateName.ACTIVEMQ_ANSWER.call(message, boolean.class, true);
    }

    /** Returns whether no redelivery property is set on an activation specification; false if it cannot be told. */
    public static boolean hasNoRedeliveryPolicy(Object spec) {
        try {
            return PrivateName.ACTIVEMQ_LIMIT.call(spec) == null;
        } catch (ReflectiveOperationException warnedOfAtStart) {
            return false;
        }
    }

    private static boolean is(Object target, PrivateName name) {
        return (Boolean) call(target, name);
    }

    private static Object call(Object target, PrivateName name) {
        return call(() -> name.call(target), name.frame());
    }

    private static Object call(Reflection reflection, String what) {
        try {
            return reflection.run();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + what + " of ActiveMQ", e);
        }
    }
}
