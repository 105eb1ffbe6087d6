// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.platform.ActiveMqInternals;
import io.github.backstop.platform.PlatformCheck;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkManager;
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
    private ActiveMqContext() { }

    /** Returns the context to start an adapter of this class with. Other providers get the server's own. */
    public static BootstrapContext forAdapter(Class<?> adapter, BootstrapContext server) {
        if (Provider.of(adapter.getName()) != Provider.ACTIVEMQ) {
            return server;
        }
        PlatformCheck.providerStarts(adapter);
        return proxy(BootstrapContext.class, (proxy, method, arguments) -> {
            Object result = call(server, method, arguments);
            return result instanceof WorkManager manager ? watching(manager) : result;
        });
    }

    private static WorkManager watching(WorkManager manager) {
        return proxy(WorkManager.class, (proxy, method, arguments) -> {
            if (arguments != null && arguments[0] instanceof Work work && ActiveMqInternals.isConnecting(work)) {
                arguments[0] = new Connecting(work);
            }
            return call(manager, method, arguments);
        });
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
                ActiveMqInternals.disconnectIfStopped(work);
            } catch (ReflectiveOperationException | RuntimeException e) {
                DelegateMessage.LATE_CONNECTION_UNCHECKED.log(e);
            }
        }

        @Override
        public void release() {
            work.release();
        }
    }
}
