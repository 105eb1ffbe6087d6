// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import io.github.backstop.port.internal.platform.JdbcPool.Enlistment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reads WildFly's management model, which its jmx subsystem shows with expressions resolved. */
record WildFlySetup(MBeanServer jmx) {

    private static final String SUBSYSTEM = "jboss.as:subsystem=";

    ServerSetup read() throws JMException {
        ObjectName transactions = new ObjectName(SUBSYSTEM + "transactions");
        Duration timeout = Duration.ofSeconds(Long.parseLong(text(transactions, "defaultTimeout")));
        return new ServerSetup(Product.WILDFLY, timeout, timeout, true, List.of(), unrecovered(),
                text(transactions, "nodeIdentifier"), dataSources());
    }

    private List<String> unrecovered() throws JMException {
        List<String> names = new ArrayList<>();
        for (ObjectName pool : find("resource-adapters,resource-adapter=*,connection-definitions=*")) {
            boolean login = !(text(pool, "recoveryUsername") + text(pool, "recoverySecurityDomain")
                    + text(pool, "recoveryAuthenticationContext") + text(pool, "securityDomain")).isEmpty()
                    || text(pool, "recoveryElytronEnabled").equals("true");
            if (text(pool, "className").startsWith("io.github.backstop.")
                    && (!login || text(pool, "noRecovery").equals("true"))) {
                names.add(text(pool, "jndiName"));
            }
        }
        return names;
    }

    private List<JdbcPool> dataSources() throws JMException {
        List<JdbcPool> sources = new ArrayList<>();
        for (ObjectName source : find("datasources,xa-data-source=*")) {
            Map<String, String> properties = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            for (ObjectName property : find("datasources,xa-data-source=" + source.getKeyProperty("xa-data-source")
                    + ",xa-datasource-properties=*")) {
                String name = property.getKeyProperty("xa-datasource-properties");
                if (name.equalsIgnoreCase("url") || name.equalsIgnoreCase("socketTimeout")) {
                    properties.put(name, text(property, "value"));
                }
            }
            sources.add(JdbcPool.of(text(source, "jndiName"), className(source),
                    text(source, "noRecovery").equals("true") ? Enlistment.XA_WITHOUT_RECOVERY : Enlistment.XA,
                    name -> properties.getOrDefault(name, "")));
        }
        for (ObjectName source : find("datasources,data-source=*")) {
            sources.add(new JdbcPool(text(source, "jndiName"), "",
                    text(source, "jta").equals("false") ? Enlistment.NONE : Enlistment.LOCAL, false));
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
