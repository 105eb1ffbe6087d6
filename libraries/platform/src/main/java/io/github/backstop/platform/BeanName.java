// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.Optional;
import java.util.Properties;

/**
 * What a message-driven bean is called in the log and in the console; unique in the server.
 *
 * @param factory    the server's MessageEndpointFactory
 * @param activation the factory's name for the activation; may be null
 * @param bean       its endpoint class; may be null
 */
public record BeanName(Object factory, String activation, Class<?> bean) {

    private static final String PAYARA_INSTANCE = "com.sun.aas.instanceName";

    /** The server's name for the activation, else the class of the bean, else the identity of the factory. */
    public String text() {
        if (bean != null && isGeneric()) {
            return inDeployment(bean.getClassLoader().getName(), bean.getName());
        }
        if (activation != null && !activation.isBlank()) {
            String instance = System.getProperty(PAYARA_INSTANCE);
            return bean == null || instance == null ? activation : readable(activation, bean.getName(), instance);
        }
        return bean != null ? bean.getName()
                : factory.getClass().getName() + "@" + Integer.toHexString(System.identityHashCode(factory));
    }

    /** Returns what the server calls the bean, if that is not of the form which this class reads. */
    Optional<String> unknownForm(Product server, Properties system) {
        String name = String.valueOf(activation);
        String instance = system.getProperty(PAYARA_INSTANCE);
        boolean known = bean == null || switch (server) {
            case PAYARA -> instance != null && !readable(name, bean.getName(), instance).equals(name);
            case WILDFLY -> isGeneric()
                    && !inDeployment(bean.getClassLoader().getName(), bean.getName()).equals(bean.getName());
            default -> true;
        };
        return known ? Optional.empty() : Optional.of(name);
    }

    /** Whether the host names neither the activation nor the bean, so that no name outlasts a restart. */
    public boolean isAnonymous() {
        return bean == null && (activation == null || activation.isBlank());
    }

    /** WildFly gives every activation the same name: that of the adapter, followed by the listener interface. */
    public boolean isGeneric() {
        return String.valueOf(activation).endsWith("jakarta.jms.MessageListener");
    }

    /** WildFly names a class loader deployment.shop.ear.orders.jar. The result has the same form as on Payara. */
    static String inDeployment(String loader, String bean) {
        String prefix = "deployment.";
        if (loader == null || !loader.startsWith(prefix)) {
            return bean;
        }
        String archive = loader.substring(prefix.length());
        return (archive.contains(".ear.") ? archive.replaceFirst("\\.ear\\.", "/")
                : archive.replaceFirst("\\.[jwe]ar$", "")) + "/" + bean;
    }

    public static boolean isOnPayara() {
        return System.getProperty(PAYARA_INSTANCE) != null;
    }

    /** As Payara's commands have it; empty if that cannot be told. */
    public Optional<String> application() {
        String instance = System.getProperty(PAYARA_INSTANCE);
        return activation == null || bean == null || instance == null ? Optional.empty()
                : application(activation, bean.getName(), instance);
    }

    static Optional<String> application(String activation, String bean, String instance) {
        String readable = readable(activation, bean, instance);
        String module = readable.endsWith("/" + bean)
                ? readable.substring(0, readable.length() - bean.length() - 1) : "";
        int border = module.indexOf('/');
        String name = border < 0 ? module : module.substring(0, border);
        return name.isEmpty() || (border < 0 && !activation.contains("_" + name + "_" + name + "_"))
                ? Optional.empty() : Optional.of(name);
    }

    /**
     * Payara says domain_instance_application_module_class. The result is module/class, or application/module/class in
     * an EAR; the name as it is when it is not of that form.
     */
    static String readable(String activation, String bean, String instance) {
        String before = "_" + instance + "_";
        String after = "_" + bean;
        int start = activation.indexOf(before) + before.length();
        int end = activation.length() - after.length();
        if (start < before.length() || end <= start || !activation.endsWith(after)) {
            return activation;
        }
        return module(activation.substring(start, end)) + "/" + bean;
    }

    private static String module(String both) {
        int middle = both.length() / 2;
        if (both.charAt(middle) == '_' && both.substring(0, middle).equals(both.substring(middle + 1))) {
            return both.substring(0, middle);
        }
        int border = both.indexOf('_');
        // with a second underscore nobody can tell where the module begins
        return border < 0 || border != both.lastIndexOf('_') ? both
                : both.substring(0, border) + "/" + both.substring(border + 1);
    }
}
