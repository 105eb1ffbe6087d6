// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import io.github.backstop.platform.JdbcPool.Enlistment;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reads WildFly's management model, which its jmx subsystem shows with expressions resolved. */
record WildFlySetup(MBeanServer jmx) {

    private static final String SUBSYSTEM = "jboss.as:subsystem=";

    ServerSetup read() throws JMException, ReflectiveOperationException {
        ObjectName transactions = new ObjectName(SUBSYSTEM + "transactions");
        Duration timeout = Duration.ofSeconds(Long.parseLong(text(transactions, "defaultTimeout")));
        ObjectName root = new ObjectName("jboss.as:management-root=server");
        Optional<DomainMember> member = text(root, "launchType").equals("DOMAIN")
                ? Optional.of(new DomainMember(text(root, "name"), text(root, "profileName"), text(root, "host")))
                : Optional.empty();
        String nodeId = nodeId();
        return new ServerSetup(Product.WILDFLY, timeout, timeout, true, List.of(), unrecovered(), nodeId,
                nodeId.equals("1"), member, text(root, "serverState").endsWith("-required"), dataSources(),
                RecoveryLimit.NONE, false);
    }

    /** Asks the transaction manager, because the model shows a changed id long before a restart applies it. */
    private static String nodeId() throws ReflectiveOperationException {
        Class<?> modules = ClassLoader.getSystemClassLoader().loadClass("org.jboss.modules.Module");
        Method boot = modules.getMethod("getBootModuleLoader");
        Object module = boot.getReturnType().getMethod("loadModule", String.class)
                .invoke(boot.invoke(null), "org.jboss.jts");
        ClassLoader loader = (ClassLoader) modules.getMethod("getClassLoader").invoke(module);
        return (String) loader.loadClass("com.arjuna.ats.arjuna.coordinator.TxControl").getMethod("getXANodeName")
                .invoke(null);
    }

    private List<ServerSetup.Factory> unrecovered() throws JMException {
        List<ObjectName> without = new ArrayList<>();
        List<ObjectName> recovered = new ArrayList<>();
        for (ObjectName pool : find("resource-adapters,resource-adapter=*,connection-definitions=*")) {
            boolean login = !(text(pool, "recoveryUsername") + text(pool, "recoverySecurityDomain")
                    + text(pool, "recoveryAuthenticationContext") + text(pool, "securityDomain")).isEmpty()
                    || text(pool, "recoveryElytronEnabled").equals("true");
            boolean ours = text(pool, "className").startsWith("io.github.backstop.")
                    && !text(pool, "enabled").equals("false");
            if (ours && hasXa(pool)) {
                (login && !text(pool, "noRecovery").equals("true") ? recovered : without).add(pool);
            }
        }
        return without.isEmpty() ? List.of() : factories(without, recovered);
    }

    private List<ServerSetup.Factory> factories(List<ObjectName> without, List<ObjectName> recovered)
            throws JMException {
        Set<String> covered = new TreeSet<>();
        for (ObjectName pool : recovered) {
            covered.add(queueManager(pool));
        }
        List<ServerSetup.Factory> factories = new ArrayList<>();
        for (ObjectName pool : without) {
            String queueManager = queueManager(pool);
            String address = "/subsystem=resource-adapters/resource-adapter=" + pool.getKeyProperty("resource-adapter")
                    + "/connection-definitions=" + pool.getKeyProperty("connection-definitions");
            factories.add(new ServerSetup.Factory(text(pool, "jndiName"), address, queueManager,
                    covered.contains(queueManager)));
        }
        return factories;
    }

    private String queueManager(ObjectName pool) throws JMException {
        String adapter = "resource-adapters,resource-adapter=" + pool.getKeyProperty("resource-adapter");
        String definition = adapter + ",connection-definitions=" + pool.getKeyProperty("connection-definitions");
        for (String owner : List.of(definition, adapter)) {
            for (ObjectName property : find(owner + ",config-properties=*")) {
                if (property.getKeyProperty("config-properties").equalsIgnoreCase("queueManager")) {
                    return text(property, "value").strip();
                }
            }
        }
        return "";
    }

    /** A pool without XA has nothing to recover. */
    private boolean hasXa(ObjectName pool) throws JMException {
        ObjectName adapter = new ObjectName(SUBSYSTEM + "resource-adapters,resource-adapter="
                + pool.getKeyProperty("resource-adapter"));
        return !text(adapter, "transactionSupport").matches("(No|Local)Transaction");
    }

    private List<JdbcPool> dataSources() throws JMException {
        List<JdbcPool> sources = new ArrayList<>();
        for (ObjectName source : enabled("xa-data-source")) {
            Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            for (ObjectName property : find("datasources,xa-data-source=" + source.getKeyProperty("xa-data-source")
                    + ",xa-datasource-properties=*")) {
                String name = property.getKeyProperty("xa-datasource-properties");
                if (!name.matches("(?i).*password.*")) {
                    properties.put(name, text(property, "value"));
                }
            }
            if (!text(source, "userName").isEmpty()) {
                properties.put("user", text(source, "userName"));
            }
            sources.add(JdbcPool.of(text(source, "jndiName"), className(source),
                    text(source, "noRecovery").equals("true") ? Enlistment.XA_WITHOUT_RECOVERY : Enlistment.XA,
                    properties));
        }
        for (ObjectName source : enabled("data-source")) {
            if (!text(source, "jndiName").equals("java:jboss/datasources/ExampleDS")
                    || !text(source, "connectionUrl").startsWith("jdbc:h2:mem:test;")) {
                sources.add(JdbcPool.of(text(source, "jndiName"), "",
                        text(source, "jta").equals("false") ? Enlistment.NONE : Enlistment.LOCAL, Map.of()));
            }
        }
        return sources;
    }

    private List<ObjectName> enabled(String kind) throws JMException {
        List<ObjectName> sources = new ArrayList<>();
        for (ObjectName source : find("datasources," + kind + "=*")) {
            if (!text(source, "enabled").equals("false")) {
                sources.add(source);
            }
        }
        return sources;
    }

    private String className(ObjectName source) throws JMException {
        String own = text(source, "xaDatasourceClass");
        if (!own.isEmpty()) {
            return own;
        }
        for (ObjectName driver : find("datasources,jdbc-driver=*")) {
            if (driver.getKeyProperty("jdbc-driver").equals(text(source, "driverName"))) {
                return text(driver, "driverXaDatasourceClassName");
            }
        }
        return "";
    }

    private Set<ObjectName> find(String pattern) throws JMException {
        return new TreeSet<>(jmx.queryNames(new ObjectName(SUBSYSTEM + pattern), null));
    }

    private String text(ObjectName name, String attribute) throws JMException {
        return Objects.toString(jmx.getAttribute(name, attribute), "");
    }
}
