// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;

/** What Backstop needs of ActiveMQ Classic's adapter beyond its public interface. */
public final class ActiveMqInternals {

    private ActiveMqInternals() { }

    /**
     * Returns the map of the adapter's consumers, which is its own lock; empty if it cannot be read. The adapter locks
     * it to remove an entry but not to add one. If a race loses an entry, deactivation does nothing and the consumer
     * keeps its prefetched messages. A lock of our own would have to cover the whole deactivation, so one slow bean
     * would block every port's start.
     */
    public static Optional<Object> activationLock(Object adapter) {
        Class<?> type = adapter.getClass();
        while (type != null && !type.getName().equals(PrivateName.ACTIVEMQ_CONSUMERS.className())) {
            type = type.getSuperclass(); // a built adapter extends the provider's
        }
        if (type == null) {
            return Optional.empty();
        }
        try {
            Field field = type.getDeclaredField(PrivateName.ACTIVEMQ_CONSUMERS.member());
            return field.trySetAccessible() ? Optional.ofNullable(field.get(adapter)) : Optional.empty();
        } catch (ReflectiveOperationException otherVersion) {
            return Optional.empty();
        }
    }

    /** Returns whether this is the Work in which the adapter connects a consumer. */
    public static boolean isConnecting(Runnable work) {
        Class<?> owner = work.getClass().getEnclosingClass();
        return owner != null && owner.getName().equals(PrivateName.ACTIVEMQ_WORKER_RUNNING.className());
    }

    /** Closes the connection that such a Work has opened after its consumer was stopped. */
    public static void disconnectIfStopped(Runnable work) throws ReflectiveOperationException {
        Object worker = read(work, "this$0");
        // A stop holds this lock until its deliveries have ended. One that is not seen here will see the connection.
        synchronized (read(worker, PrivateName.ACTIVEMQ_WORKER_STOP_LOCK.member())) {
            if (!Boolean.FALSE.equals(read(worker, PrivateName.ACTIVEMQ_WORKER_RUNNING.member()))) {
                return;
            }
        }
        Method disconnect = worker.getClass().getDeclaredMethod(PrivateName.ACTIVEMQ_WORKER_DISCONNECT.member());
        disconnect.setAccessible(true);
        disconnect.invoke(worker);
    }

    public static boolean isDeadConnection(Exception failure) {
        return PrivateName.ACTIVEMQ_DEAD_CONNECTION.isClassOf(failure);
    }

    /** Returns the ExceptionListener by which the pool hears that this connection has failed. */
    public static Object poolListener(Object connection) throws ReflectiveOperationException {
        return PrivateName.ACTIVEMQ_POOLED_CONNECTION.call(connection);
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
