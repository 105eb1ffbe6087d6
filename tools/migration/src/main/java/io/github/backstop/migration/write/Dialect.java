// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.migration.cell.BeanBinding;
import io.github.backstop.migration.plan.DataSourcePlan;
import io.github.backstop.migration.plan.Placeholder;
import io.github.backstop.migration.plan.PoolPlan;
import io.github.backstop.migration.plan.PortPlan;
import java.util.LinkedHashMap;
import java.util.Map;

/** How each server spells literal text, environment variables and global JNDI names. */
enum Dialect {
    PAYARA("${ENV="), WILDFLY("${env."), LIBERTY("${env.");

    private final String environment;

    Dialect(String environment) {
        this.environment = environment;
    }

    /**
     * Keeps the server from expanding an expression. Payara and Liberty have no escape for that, and WildFly expands an
     * adapter's properties a second time after it has removed its own.
     */
    static String text(String value) {
        return value.replace("${", "$_{");
    }

    static Map<String, String> text(Map<String, String> properties) {
        Map<String, String> escaped = new LinkedHashMap<>(properties);
        escaped.replaceAll((name, value) -> text(value));
        return escaped;
    }

    String jndi(String name) {
        return this == WILDFLY && !name.startsWith("java:") ? "java:/" + name : name;
    }

    Map<String, String> properties(PoolPlan pool) {
        return properties(pool.properties(), pool.secrets());
    }

    Map<String, String> properties(DataSourcePlan dataSource) {
        return properties(dataSource.properties(), dataSource.secrets());
    }

    private Map<String, String> properties(Map<String, String> known, Map<String, Placeholder> secrets) {
        Map<String, String> all = text(known);
        secrets.forEach((name, secret) -> all.put(name, environment + secret.variable() + "}"));
        return all;
    }

    Map<String, String> properties(PortPlan port) {
        return text(port.administered(this::jndi));
    }

    /** Overrides what the bean says about its destination: in WebSphere the port or the binding decides. */
    Map<String, String> activation(PortPlan port, BeanBinding bean) {
        Map<String, String> activation = port.binding(this::jndi);
        String property = activation.containsKey("topicName") ? "topicName" : "queueName";
        if (bean.properties().containsKey("destinationType")) {
            activation.putIfAbsent("destinationType", "jakarta.jms.Queue");
        }
        if (bean.properties().containsKey("useJNDI")) {
            activation.put("useJNDI", "false");
        }
        if (bean.properties().containsKey("destination") && activation.containsKey(property)) {
            if (this != LIBERTY) {
                activation.put("destination", activation.get(property));
            } else if (port.lookups().containsKey("destinationLookup")) {
                activation.remove(property); // the binding file overrides the bean here
            }
        }
        return text(activation);
    }
}
