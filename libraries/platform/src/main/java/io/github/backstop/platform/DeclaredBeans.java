// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The message-driven beans that one module declares with one class, for one adapter. Payara and WildFly name an
 * activation by the class alone, so this is read from their model of the module, which is complete before the first
 * bean is activated.
 *
 * @param own    the ejb-name of the bean that is being activated
 * @param others the activation properties of the other beans, by their ejb-name
 */
public record DeclaredBeans(String own, Map<String, Map<String, String>> others) {
    private static final DeclaredBeans UNKNOWN = new DeclaredBeans("", Map.of());

    /** Finds no others on a server that names each bean by itself. */
    public static DeclaredBeans of(BeanName bean) {
        boolean payara = PrivateName.PAYARA_ENDPOINT_FACTORY.isClassOf(bean.factory());
        ServerObject factory = new ServerObject(bean.factory());
        try {
            if (payara) {
                return onPayara(factory.beanDescriptor());
            }
            return bean.isGeneric() ? onWildFly(factory.field("service").field("this$0").get("getComponentDescription"))
                    : UNKNOWN;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            (payara ? Product.PAYARA : Product.WILDFLY).warn("known model of beans (" + e + ")", Loss.BEANS_OF_A_CLASS);
            return UNKNOWN;
        }
    }

    private static DeclaredBeans onPayara(ServerObject own) throws ReflectiveOperationException {
        Map<String, Map<String, String>> beans = new TreeMap<>();
        for (ServerObject bean : own.get("getEjbBundleDescriptor").list("getEjbs")) {
            if (bean.hasClassOf(own) && bean.text("getEjbClassName").equals(own.text("getEjbClassName"))
                    && payaraAdapter(bean).equals(payaraAdapter(own))) {
                beans.put(bean.text("getName"), payaraProperties(bean));
            }
        }
        return without(own.text("getName"), beans);
    }

    private static String payaraAdapter(ServerObject bean) throws ReflectiveOperationException {
        String bound = bean.text("getResourceAdapterMid");
        return bound.isEmpty() ? System.getProperty("com.sun.enterprise.connectors.inbound.ramid", "") : bound;
    }

    private static Map<String, String> payaraProperties(ServerObject bean) throws ReflectiveOperationException {
        Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String source : List.of("getActivationConfigProperties", "getRuntimeActivationConfigProperties")) {
            for (ServerObject property : bean.list(source)) {
                properties.put(property.text("getName"), property.text("getValue"));
            }
        }
        return properties;
    }

    private static DeclaredBeans onWildFly(ServerObject own) throws ReflectiveOperationException {
        Map<String, Map<String, String>> beans = new TreeMap<>();
        for (ServerObject bean : own.get("getModuleDescription").list("getComponentDescriptions")) {
            if (bean.hasClassOf(own) && bean.text("getComponentClassName").equals(own.text("getComponentClassName"))
                    && wildFlyAdapter(bean).equals(wildFlyAdapter(own))) {
                Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                ((Map<?, ?>) bean.get("getActivationProps").value())
                        .forEach((name, value) -> properties.put(name.toString(), value.toString()));
                beans.put(bean.text("getComponentName"), properties);
            }
        }
        return without(own.text("getComponentName"), beans);
    }

    private static String wildFlyAdapter(ServerObject bean) throws ReflectiveOperationException {
        return bean.text("getResourceAdapterName").replaceFirst("\\.rar$", "");
    }

    private static DeclaredBeans without(String own, Map<String, Map<String, String>> beans) {
        beans.remove(own);
        return new DeclaredBeans(own, beans);
    }
}
