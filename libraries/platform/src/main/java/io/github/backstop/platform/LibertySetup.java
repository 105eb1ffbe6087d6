// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import io.github.backstop.platform.JdbcPool.Enlistment;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads Liberty's configuration from OSGi's Configuration Admin, where includes and variables are resolved. */
final class LibertySetup {

    /** Liberty flattens a resource's properties element under this prefix. */
    static final String PROPERTIES = "properties.0.";
    static final String FACTORY_CLASS = PROPERTIES + "managedconnectionfactory-class";
    private static final String FRAMEWORK = "org.osgi.framework.";
    private static final String XA = "javax.sql.XADataSource";

    private LibertySetup() { }

    /** @param ofServer any class of one of Liberty's bundles */
    static ServerSetup read(Class<?> ofServer) throws ReflectiveOperationException {
        List<Map<String, String>> all = configurations(ofServer,
                "(|(service.pid=com.ibm.ws.transaction)(service.factoryPid=com.ibm.ws.jdbc.*))");
        Map<String, String> transactions = having(all, "service.pid", "com.ibm.ws.transaction").findFirst()
                .orElseThrow(() -> new IllegalStateException("it has no transaction element"));
        Duration timeout = Duration.ofSeconds(Long.parseLong(transactions.get("totalTranLifetimeTimeout")));
        boolean recovers = Boolean.parseBoolean(transactions.get("recoverOnStartup"));
        return new ServerSetup(Product.LIBERTY, timeout, timeout, recovers, List.of(), List.of(), "", false,
                Optional.empty(), false,
                having(all, "service.factoryPid", "com.ibm.ws.jdbc.dataSource").filter(LibertySetup::isDefined)
                        .map(source -> dataSource(source, all)).toList(), RecoveryLimit.NONE, false);
    }

    /** Liberty has an empty DefaultDataSource of its own, which leads nowhere until it is given a driver. */
    private static boolean isDefined(Map<String, String> source) {
        return !"DefaultDataSource".equals(source.get("id")) || !source.getOrDefault("jdbcDriverRef", "").isEmpty();
    }

    private static JdbcPool dataSource(Map<String, String> source, List<Map<String, String>> all) {
        String type = source.getOrDefault("type", XA);
        String className = having(all, "service.pid", source.getOrDefault("jdbcDriverRef", ""))
                .flatMap(driver -> Stream.ofNullable(driver.get(type))).findFirst()
                .orElse(type.equals(XA) ? driversClass(source) : "");
        Map<String, String> properties = source.keySet().stream().filter(key -> key.startsWith(PROPERTIES))
                .collect(Collectors.toMap(key -> key.substring(PROPERTIES.length()), source::get));
        return JdbcPool.of(source.getOrDefault("jndiName", source.getOrDefault("id", "")), className,
                enlistment(source, className), properties);
    }

    /** Where no class is named, Liberty takes the driver's own. Empty for a driver that no rule names. */
    private static String driversClass(Map<String, String> source) {
        String url = source.getOrDefault(PROPERTIES + "url", "");
        if (source.getOrDefault(PROPERTIES + "config.referenceType", "").endsWith(".postgresql")
                || url.startsWith("jdbc:postgresql:")) {
            return JdbcPool.POSTGRESQL;
        }
        return url.startsWith("jdbc:mariadb:") ? JdbcPool.MARIADB : "";
    }

    /** Without a type or an XA class, Liberty's choice depends on its features and the driver. */
    private static Enlistment enlistment(Map<String, String> source, String className) {
        if ("false".equals(source.get("transactional"))) {
            return Enlistment.NONE;
        } else if (!source.containsKey("type")) {
            return className.isEmpty() ? Enlistment.UNKNOWN : Enlistment.XA;
        }
        return source.get("type").equals(XA) ? Enlistment.XA : Enlistment.LOCAL;
    }

    private static Stream<Map<String, String>> having(List<Map<String, String>> all, String key, String value) {
        return all.stream().filter(configuration -> value.equals(configuration.get(key)));
    }

    static List<Map<String, String>> configurations(Class<?> ofServer, String filter)
            throws ReflectiveOperationException {
        ClassLoader loader = ofServer.getClassLoader();
        Class<?> contexts = loader.loadClass(FRAMEWORK + "BundleContext");
        Class<?> references = loader.loadClass(FRAMEWORK + "ServiceReference");
        Object bundle = loader.loadClass(FRAMEWORK + "FrameworkUtil").getMethod("getBundle", Class.class)
                .invoke(null, ofServer);
        Object context = loader.loadClass(FRAMEWORK + "Bundle").getMethod("getBundleContext").invoke(bundle);
        Object reference = contexts.getMethod("getServiceReference", String.class)
                .invoke(context, "org.osgi.service.cm.ConfigurationAdmin");
        Object admin = contexts.getMethod("getService", references).invoke(context, reference);
        try {
            ClassLoader api = admin.getClass().getClassLoader();
            Method properties = api.loadClass("org.osgi.service.cm.Configuration").getMethod("getProperties");
            Object[] matches = (Object[]) api.loadClass("org.osgi.service.cm.ConfigurationAdmin")
                    .getMethod("listConfigurations", String.class).invoke(admin, filter);
            if (matches == null) {
                return List.of();
            }
            List<Map<String, String>> all = new ArrayList<>();
            for (Object configuration : matches) {
                all.add(texts((Dictionary<?, ?>) properties.invoke(configuration)));
            }
            return List.copyOf(all);
        } finally {
            contexts.getMethod("ungetService", references).invoke(context, reference);
        }
    }

    @SuppressWarnings("JdkObsolete") // OSGi's API has no other form
    private static Map<String, String> texts(Dictionary<?, ?> properties) {
        Map<String, String> texts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Object key : Collections.list(properties.keys())) {
            Object value = properties.get(key);
            texts.put(key.toString(), value instanceof String[] many ? String.join(",", many) : value.toString());
        }
        return texts;
    }
}
