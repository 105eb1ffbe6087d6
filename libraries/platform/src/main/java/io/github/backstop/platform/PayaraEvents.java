// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.beans.PropertyChangeEvent;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Consumer;

/**
 * What Payara announces before it ends beans. It marks a bean's container as stopped, and so rolls its deliveries back,
 * before it calls endpointDeactivation. For a new configuration it unbinds the adapter's factories even earlier.
 */
public final class PayaraEvents {
    private static final String TRANSACTIONS = "org.jvnet.hk2.config.Transactions";

    /** Gets the first argument of a listener's method. */
    @FunctionalInterface
    private interface Listener {
        void accept(Object argument) throws ReflectiveOperationException;
    }

    private PayaraEvents() { }

    public static boolean exist() {
        try {
            return locator() != null;
        } catch (ReflectiveOperationException | LinkageError otherServer) {
            return false;
        }
    }

    /** Payara waits for both listeners; the second gets the application's name. Returns what removes them. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public static Runnable onStop(Runnable shutdown, Consumer<String> undeployment)
            throws ReflectiveOperationException {
        Class<?> event = Class.forName("org.glassfish.api.event.EventListener$Event");
        Method type = event.getMethod("type");
        Method hook = event.getMethod("hook");
        Object prepareShutdown = Class.forName("org.glassfish.api.event.EventTypes").getField("PREPARE_SHUTDOWN")
                .get(null);
        Object validation = Class.forName("org.glassfish.internal.deployment.Deployment")
                .getField("UNDEPLOYMENT_VALIDATION").get(null);
        Class<?> command = Class.forName("org.glassfish.api.deployment.OpsParams");
        Method name = command.getMethod("name");
        Method parameters = Class.forName("org.glassfish.api.deployment.DeploymentContext")
                .getMethod("getCommandParameters", Class.class);
        return listen("org.glassfish.api.event.Events", "register", "unregister",
                "org.glassfish.api.event.EventListener", "event", sent -> {
                    if (type.invoke(sent) == prepareShutdown) {
                        shutdown.run();
                    } else if (type.invoke(sent) == validation) {
                        undeployment.accept((String) name.invoke(parameters.invoke(hook.invoke(sent), command)));
                    }
                });
    }

    /** Payara tells this listener first, but does not wait for it. Returns what removes it. */
    public static Runnable onReconfiguration(Runnable change) throws ReflectiveOperationException {
        Class<?> config = Class.forName("org.glassfish.connectors.config.ResourceAdapterConfig");
        Method configName = config.getMethod("getResourceAdapterName");
        Class<?> property = Class.forName("org.jvnet.hk2.config.types.Property");
        Method parent = Class.forName("org.jvnet.hk2.config.ConfigBeanProxy").getMethod("getParent");
        String adapter = adapterName();
        Class<?> transactions = Class.forName(TRANSACTIONS);
        Method listeners = transactions.getMethod("currentListeners");
        Runnable removal = listen(TRANSACTIONS, "addTransactionsListener", "removeTransactionsListener",
                "org.jvnet.hk2.config.TransactionListener", "transactionCommited", changes -> {
                    for (Object each : (List<?>) changes) {
                        PropertyChangeEvent event = (PropertyChangeEvent) each;
                        Object source = property.isInstance(event.getSource()) ? parent.invoke(event.getSource())
                                : event.getSource();
                        for (Object bean : new Object[] {source, event.getNewValue(), event.getOldValue()}) {
                            if (config.isInstance(bean)
                                    && (adapter == null || adapter.equals(configName.invoke(bean)))) {
                                change.run();
                                return;
                            }
                        }
                    }
                });
        // This starts the listener's thread, which Payara would do at the first change. If that change stopped the
        // adapter before the thread ran, its command would wait for the removed listener for ever.
        listeners.invoke(service(transactions));
        return removal;
    }

    /** Returns when Payara has applied the changes of its configuration so far, and at once on other servers. */
    public static void awaitReconfiguration() throws ReflectiveOperationException {
        if (exist()) {
            Class<?> type = Class.forName(TRANSACTIONS);
            type.getMethod("waitForDrain").invoke(service(type));
        }
    }

    /** Null if the adapter's class loader does not know it, as inside an EAR. */
    public static String adapterName() {
        ClassLoader loader = PayaraEvents.class.getClassLoader();
        try {
            return (String) loader.getClass().getMethod("getResourceAdapterName").invoke(loader);
        } catch (ReflectiveOperationException otherLoader) {
            return null;
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private static Runnable listen(String serviceName, String add, String remove, String listenerName, String callback,
                                   Listener listener) throws ReflectiveOperationException {
        Class<?> serviceType = Class.forName(serviceName);
        Class<?> listenerType = Class.forName(listenerName);
        Object service = service(serviceType);
        Object proxy = Proxy.newProxyInstance(PayaraEvents.class.getClassLoader(), new Class<?>[] {listenerType},
                (self, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return self == arguments[0];
                    } else if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(listener);
                    } else if (method.getName().equals(callback)) {
                        listener.accept(arguments[0]);
                    }
                    return null;
                });
        Method removal = serviceType.getMethod(remove, listenerType);
        serviceType.getMethod(add, listenerType).invoke(service, proxy);
        return () -> {
            try {
                removal.invoke(service, proxy);
            } catch (ReflectiveOperationException e) {
                PlatformMessage.NOT_REMOVED.log(e);
            }
        };
    }

    static Object service(Class<?> type) throws ReflectiveOperationException {
        return PrivateName.PAYARA_LOCATOR.method(Class.class, Annotation[].class)
                .invoke(locator(), type, new Annotation[0]);
    }

    private static Object locator() throws ReflectiveOperationException {
        return PrivateName.PAYARA_SERVICES.method().invoke(null);
    }
}
