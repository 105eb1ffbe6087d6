// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkManager;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * The bootstrap context for ActiveMQ's adapter. That adapter connects in a Work and does not look whether it was
 * deactivated meanwhile. The late consumer would keep its prefetched messages until the server ends, so it is closed
 * when the Work returns.
 */
public final class ActiveMqContext {
    private static final String WORKER = "org.apache.activemq.ra.ActiveMQEndpointWorker";

    private ActiveMqContext() { }

    /** Returns the context to start an adapter of this class with. Other providers get the server's own. */
    public static BootstrapContext forAdapter(Class<?> adapter, BootstrapContext server) {
        if (Provider.of(adapter.getName()) != Provider.ACTIVEMQ) {
            return server;
        }
        return proxy(BootstrapContext.class, (proxy, method, arguments) -> {
            Object result = call(server, method, arguments);
            return result instanceof WorkManager manager ? watching(manager) : result;
        });
    }

    private static WorkManager watching(WorkManager manager) {
        return proxy(WorkManager.class, (proxy, method, arguments) -> {
            if (arguments != null && arguments[0] instanceof Work work && isConnecting(work)) {
                arguments[0] = new Connecting(work);
            }
            return call(manager, method, arguments);
        });
    }

    private static boolean isConnecting(Work work) {
        Class<?> owner = work.getClass().getEnclosingClass();
        return owner != null && owner.getName().equals(WORKER);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        ClassLoader loader = ActiveMqContext.class.getClassLoader();
        return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private record Connecting(Work work) implements Work {

        @Override
        public void run() {
            try {
                work.run();
            } finally {
                disconnectIfStopped();
            }
        }

        private void disconnectIfStopped() {
            try {
                Object worker = read(work, "this$0");
                // The worker disconnects under this lock, so a stop that is not seen here will see the connection.
                synchronized (work) {
                    if (Boolean.FALSE.equals(read(worker, "running"))) {
                        Method disconnect = worker.getClass().getDeclaredMethod("disconnect");
                        disconnect.setAccessible(true);
                        disconnect.invoke(worker);
                    }
                }
            } catch (ReflectiveOperationException | RuntimeException e) {
                DelegateMessage.LATE_CONNECTION_UNCHECKED.log(e);
            }
        }

        private static Object read(Object owner, String name) throws ReflectiveOperationException {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        }

        @Override
        public void release() {
            work.release();
        }
    }
}
