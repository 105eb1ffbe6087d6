// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import static java.lang.invoke.MethodType.methodType;

import io.github.backstop.ra.support.ContextLoader;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MutableCallSite;
import java.lang.reflect.Method;

/**
 * Runs an action when a signal arrives, and then the handler that was there before, which starts the shutdown hooks. A
 * hook would be too late: all run at once, the server's and the one that closes the log among them.
 *
 * <p>It uses sun.misc.Signal (JEP 260) by reflection, as a server may hide that package from an adapter. Another
 * handler may be chained in front and keep this one for ever, so the handler consists of the JDK's classes alone, and
 * lets go of the adapter's when it is removed.
 */
final class Signals {

    private Signals() { }

    /** Returns what removes the action. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    static Runnable before(String name, Runnable action) throws ReflectiveOperationException {
        Class<?> signalType = Class.forName("sun.misc.Signal", true, ClassLoader.getPlatformClassLoader());
        Class<?> handlerType = Class.forName("sun.misc.SignalHandler", true, ClassLoader.getPlatformClassLoader());
        Method install = signalType.getMethod("handle", signalType, handlerType);
        Object signal = signalType.getConstructor(String.class).newInstance(name);

        MutableCallSite site = new MutableCallSite(MethodHandles.empty(methodType(void.class, signalType)));
        Object handler = ContextLoader.callAs(Object.class,
                () -> MethodHandleProxies.asInterfaceInstance(handlerType, site.dynamicInvoker()));
        MethodHandle handle = MethodHandles.publicLookup().findVirtual(handlerType, "handle", site.type());
        MethodHandle run = MethodHandles.publicLookup().findVirtual(Runnable.class, "run", methodType(void.class));

        Object previous = install.invoke(null, signal, handler);
        if (previous.equals(handlerType.getField("SIG_IGN").get(null))
                || previous.equals(handlerType.getField("SIG_DFL").get(null))) {
            install.invoke(null, signal, previous); // as under nohup: this signal starts no shutdown
            return () -> { };
        }
        MethodHandle next = handle.bindTo(previous);
        retarget(site, MethodHandles.tryFinally(MethodHandles.dropArguments(run.bindTo(action), 0, signalType),
                MethodHandles.dropArguments(next, 0, Throwable.class)));
        return () -> {
            retarget(site, next);
            try {
                Object first = install.invoke(null, signal, previous);
                if (first != handler) {
                    install.invoke(null, signal, first);
                }
            } catch (ReflectiveOperationException e) {
                LifecycleMessage.NOT_WATCHED.log("SIG" + name, e);
            }
        };
    }

    private static void retarget(MutableCallSite site, MethodHandle target) {
        site.setTarget(target);
        MutableCallSite.syncAll(new MutableCallSite[] {site});
    }
}
