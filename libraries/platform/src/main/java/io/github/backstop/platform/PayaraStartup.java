// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Tells whether Payara is still starting an application that has start-up singletons. It reads the state of the
 * modules instead of listening for the end of the deployment, which a restarted adapter would have missed.
 */
public final class PayaraStartup {
    private PayaraStartup() { }

    /** Takes a bean's MessageEndpointFactory. Returns empty if there is nothing to wait for, as on other servers. */
    public static Optional<BooleanSupplier> underWay(Object factory) {
        if (!PrivateName.PAYARA_ENDPOINT_FACTORY.isClassOf(factory)) {
            return Optional.empty();
        }
        try {
            ServerObject application = new ServerObject(factory).beanDescriptor().get("getApplication");
            List<ServerObject> modules = hasStartupSingleton(application) ? modules(application) : List.of();
            return isStarting(modules) ? Optional.of(() -> isStarting(modules)) : Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            Product.PAYARA.warn("known model of applications (" + e + ")", Loss.STARTUP_WAIT);
            return Optional.empty();
        }
    }

    private static boolean hasStartupSingleton(ServerObject application) throws ReflectiveOperationException {
        for (ServerObject bean : application.list("getEjbDescriptors")) {
            if (bean.text("getType").equals("Session") && Boolean.parseBoolean(bean.text("getInitOnStartup"))) {
                return true;
            }
        }
        return false;
    }

    private static List<ServerObject> modules(ServerObject application) throws ReflectiveOperationException {
        Class<?> registry = Class.forName("org.glassfish.internal.data.ApplicationRegistry");
        return new ServerObject(registry.getMethod("get", String.class)
                .invoke(PayaraEvents.service(registry), application.text("getRegistrationName")))
                .list("getModuleInfos");
    }

    /** A module counts as started once its singletons have been initialised. */
    private static boolean isStarting(List<ServerObject> modules) {
        try {
            for (ServerObject module : modules) {
                if (Boolean.FALSE.equals(module.field("started").value())) {
                    return true;
                }
            }
            return false;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
