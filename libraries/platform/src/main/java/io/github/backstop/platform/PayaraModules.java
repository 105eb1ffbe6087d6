// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

/**
 * Loads Payara's classes from their own modules, which HK2 knows by their services. On Payara Server, asking the
 * adapter's class loader for them can hide the EJB container from all applications, which then fail to deploy.
 */
final class PayaraModules {
    private static final String EJB_CONTAINER = "com.sun.ejb.containers.EjbContainerUtil";
    private static final String CONNECTORS = "com.sun.appserv.connectors.internal.api.ConnectorRuntime";

    private PayaraModules() { }

    /** Does not initialise the class, whose container may not have started. */
    static Class<?> type(String name) throws ClassNotFoundException {
        try {
            return load(name, name.startsWith("com.sun.ejb.") ? EJB_CONTAINER : CONNECTORS);
        } catch (ReflectiveOperationException | RuntimeException changed) {
            throw new ClassNotFoundException(name, changed);
        }
    }

    private static Class<?> load(String name, String service) throws ReflectiveOperationException {
        Class<?> locator = PrivateName.PAYARA_LOCATOR.type();
        ClassLoader hk2 = locator.getClassLoader();
        Object filter = hk2.loadClass("org.glassfish.hk2.utilities.BuilderHelper")
                .getMethod("createContractFilter", String.class).invoke(null, service);
        Object descriptor = locator.getMethod("getBestDescriptor", hk2.loadClass("org.glassfish.hk2.api.Filter"))
                .invoke(PrivateName.PAYARA_SERVICES.method().invoke(null), filter);
        Object module = hk2.loadClass("org.glassfish.hk2.api.Descriptor").getMethod("getLoader").invoke(descriptor);
        return module == null ? hk2.loadClass(name) : (Class<?>) hk2.loadClass("org.glassfish.hk2.api.HK2Loader")
                .getMethod("loadClass", String.class).invoke(module, name);
    }
}
