// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import javax.management.MBeanServer;

/** The real ports, with a test's code around the calls of their operations. */
final class WatchedCalls {
    interface Watcher {
        void at(String operation) throws InterruptedException;
    }

    private WatchedCalls() {
    }

    static MBeanServer of(Watcher before, Watcher after) {
        return (MBeanServer) Proxy.newProxyInstance(WatchedCalls.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (self, method, arguments) -> {
                    String operation = method.getName().equals("invoke") ? (String) arguments[1] : "";
                    try {
                        before.at(operation);
                        Object result = method.invoke(Incident.MBEANS, arguments);
                        after.at(operation);
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
