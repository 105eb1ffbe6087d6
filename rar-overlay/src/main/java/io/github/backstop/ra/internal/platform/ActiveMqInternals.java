// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.platform;

import io.github.backstop.port.internal.platform.PrivateName;
import jakarta.jms.Connection;
import jakarta.jms.ExceptionListener;
import jakarta.jms.JMSException;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.work.Work;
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
    public static Optional<Object> activationLock(ResourceAdapter adapter) {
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
    public static boolean isConnecting(Work work) {
        Class<?> owner = work.getClass().getEnclosingClass();
        return owner != null && owner.getName().equals(PrivateName.ACTIVEMQ_WORKER_RUNNING.className());
    }

    /** Closes the connection that such a Work has opened after its consumer was stopped. */
    public static void disconnectIfStopped(Work work) throws ReflectiveOperationException {
        Object worker = read(work, "this$0");
        // The worker disconnects under this lock, so a stop that is not seen here will see the connection.
        synchronized (work) {
            if (Boolean.FALSE.equals(read(worker, PrivateName.ACTIVEMQ_WORKER_RUNNING.member()))) {
                Method disconnect = worker.getClass()
                        .getDeclaredMethod(PrivateName.ACTIVEMQ_WORKER_DISCONNECT.member());
                disconnect.setAccessible(true);
                disconnect.invoke(worker);
            }
        }
    }

    public static boolean isDeadConnection(Exception failure) {
        return failure.getClass().getName().equals(PrivateName.ACTIVEMQ_DEAD_CONNECTION.className());
    }

    /**
     * ActiveMQ reports a failure once. If the pool was not listening yet, as when a proxy accepts a connection and
     * drops it, the pool hands that connection out long after the broker is back. This repeats the report.
     */
    public static void evict(Connection connection, JMSException failure) {
        try {
            Object managed = connection.getClass().getMethod(PrivateName.ACTIVEMQ_POOLED_CONNECTION.member())
                    .invoke(connection);
            ((ExceptionListener) managed).onException(failure);
        } catch (ReflectiveOperationException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
