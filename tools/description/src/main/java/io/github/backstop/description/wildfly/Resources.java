// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static io.github.backstop.description.wildfly.WildFlyObjects.CLASS;
import static io.github.backstop.description.wildfly.WildFlyObjects.ISOLATION;
import static io.github.backstop.description.wildfly.WildFlyObjects.JNDI_STRING;
import static io.github.backstop.description.wildfly.WildFlyObjects.POOL_SIZE;
import static io.github.backstop.description.wildfly.WildFlyObjects.SECURITY_APPLICATION;
import static io.github.backstop.description.wildfly.WildFlyObjects.SYSTEM_PROPERTY;
import static io.github.backstop.description.wildfly.WildFlyObjects.TIMEOUT;
import static io.github.backstop.description.wildfly.WildFlyObjects.TRANSACTION_SUPPORT;
import static io.github.backstop.description.wildfly.WildFlyObjects.TYPE;
import static io.github.backstop.description.wildfly.WildFlyObjects.VALIDATION;
import static io.github.backstop.description.wildfly.WildFlyObjects.VALUE;
import static io.github.backstop.description.wildfly.WildFlyObjects.XA;

import io.github.backstop.description.application.TransactionLevel;
import io.github.backstop.description.model.DefaultNames;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Packed;
import io.github.backstop.description.write.Quoting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Spells each object as a resource of the management model, for the script and for the driver alike. */
final class Resources {
    static final String RAR = "backstop.rar";
    static final String PACKAGE = "io.github.backstop.ra.";
    static final String FACTORY_PREFIX = PACKAGE + "outbound.BackstopManaged";
    static final String CASTABLE = "BackstopMQ";
    static final String TRANSACTIONS = "/subsystem=transactions";
    static final String GENERATED_ID = "generated.node.id";
    static final String USE_GENERATED_ID = Resource.write(TRANSACTIONS, "node-identifier",
            "\"${jboss.tx.node.id," + GENERATED_ID + "}\"");
    static final String MAIN = TransactionLevel.XA.toString();
    /** WildFly has one transaction level for each adapter, and recovers only the ports of one with XA. */
    static final Map<String, String> ADAPTERS = new TreeMap<>(Map.of(MAIN, "backstop",
            TransactionLevel.LOCAL.toString(), "backstop-local",
            TransactionLevel.NONE.toString(), "backstop-no-transaction"));

    private static final String CONFIG = "config-properties";
    private static final String DATA_SOURCES = "/subsystem=datasources/";

    private Resources() { }

    static boolean isLookup(String property) {
        return property.equals(PortPlan.FACTORY) || property.equals(PortPlan.DESTINATION);
    }

    static String jndi(String name) {
        return name.startsWith("java:") ? name : (name.startsWith("jboss/") ? "java:" : "java:/") + name;
    }

    static String adapterAddress(String level) {
        return "/subsystem=resource-adapters/resource-adapter=" + ADAPTERS.get(level);
    }

    static Resource adapter(String level, Map<String, String> properties) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("archive", RAR);
        attributes.put("transaction-support", level);
        return new Resource(adapterAddress(level), attributes, CONFIG, properties);
    }

    /** The timeout is an attribute of a resource that is always there. */
    static Resource setting(ServerObject setting) {
        String value = Quoting.cli(setting.property(VALUE));
        if (setting.name().equals(TIMEOUT)) {
            return new Resource(TRANSACTIONS, Map.of("default-timeout", Resource.word(setting.property(VALUE))));
        }
        if (setting.name().startsWith(SYSTEM_PROPERTY)) {
            return systemProperty(setting.name().substring(SYSTEM_PROPERTY.length()), setting.property(VALUE));
        }
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("binding-type", "simple");
        attributes.put(VALUE, value);
        return new Resource("/subsystem=naming/binding="
                + Quoting.cli(jndi(setting.name().substring(JNDI_STRING.length()))), attributes);
    }

    static List<String> addSetting(ServerObject setting) {
        Resource resource = setting(setting);
        return setting.name().equals(TIMEOUT) ? resource.changesFrom(new Resource(TRANSACTIONS, Map.of()))
                : resource.add();
    }

    static Resource systemProperty(String name, String value) {
        return new Resource("/system-property=" + Resource.word(name), Map.of(VALUE, Quoting.cli(value)));
    }

    static String poolName(ServerObject pool) {
        return pool.properties().getOrDefault(ServerObject.POOL_NAME, DefaultNames.ofPool(pool.name()));
    }

    /** @param inherited the adapter's properties */
    static Resource factory(ServerObject factory, String poolName, Map<String, String> inherited) {
        String level = factory.property(TRANSACTION_SUPPORT);
        Map<String, String> attributes = start(FACTORY_PREFIX + factory.property(TYPE), factory);
        attributes.put("enabled", "true");
        copy(factory, POOL_SIZE, attributes, "max-pool-size", Resource::word);
        copy(factory, SECURITY_APPLICATION, attributes, "security-application", Resource::word);
        if (level.equals(MAIN)) {
            // WildFly recovers no transactions of a pool that has no recovery user.
            Map<String, String> login = new HashMap<>(inherited);
            login.putAll(factory.properties());
            attributes.put("recovery-username",
                    Quoting.cli(login.getOrDefault("userName", "${env.MQ_RECOVERY_USER:backstop}")));
            attributes.put("recovery-password",
                    Quoting.cli(login.getOrDefault("password", "${env.MQ_RECOVERY_PASSWORD:none}")));
        }
        // With use-ccm, a bean-managed transaction takes over the sessions that are open.
        attributes.put("use-ccm", "false");
        return new Resource(adapterAddress(level) + "/connection-definitions=" + Quoting.cli(poolName), attributes,
                CONFIG, without(factory, ServerObject.POOL_NAME, TYPE, TRANSACTION_SUPPORT, POOL_SIZE,
                        SECURITY_APPLICATION));
    }

    /** The command line expands variables in an address, so the name there has plain characters only. */
    static String freeName(String wanted, Set<String> taken) {
        String plain = wanted.replaceAll("[^A-Za-z0-9 ._-]", "_");
        while (!taken.add(plain)) {
            plain += "_" + taken.size();
        }
        return plain;
    }

    /** Takes a port or a destination. */
    static Resource adminObject(ServerObject object, String name) {
        String className = object.kind() == Kind.PORT ? "ListenerPortSettings" : object.property(CLASS);
        Map<String, String> properties = without(object, CLASS);
        properties.replaceAll((property, value) -> isLookup(property) ? jndi(value) : value);
        return new Resource(adapterAddress(MAIN) + "/admin-objects=" + Quoting.cli(name),
                start(PACKAGE + className, object), CONFIG,
                className.startsWith(CASTABLE) ? Packed.OPTIONS.pack(properties) : properties);
    }

    static Resource driver(String name, String module) {
        return new Resource(DATA_SOURCES + "jdbc-driver=" + Resource.word(name), Map.of("driver-module-name", module));
    }

    static Resource dataSource(ServerObject source, String driver) {
        boolean xa = source.property(XA).equals("true");
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("jndi-name", Quoting.cli(jndi(source.name())));
        attributes.put("driver-name", Resource.word(driver));
        copy(source, POOL_SIZE, attributes, "max-pool-size", Resource::word);
        copy(source, CLASS, attributes, xa ? "xa-datasource-class" : "datasource-class", Resource::word);
        copy(source, ISOLATION, attributes, "transaction-isolation", Quoting::cli);
        copy(source, VALIDATION, attributes, "validate-on-match", query -> "true");
        copy(source, VALIDATION, attributes, "check-valid-connection-sql", Quoting::cli);
        copy(source, "user", attributes, "user-name", Quoting::cli);
        copy(source, "password", attributes, "password", Quoting::cli);
        return new Resource(DATA_SOURCES + (xa ? "xa-data-source=" : "data-source=") + Resource.word(poolName(source)),
                attributes, xa ? "xa-datasource-properties" : "connection-properties", without(source,
                        ServerObject.POOL_NAME, XA, CLASS, POOL_SIZE, ISOLATION, VALIDATION, "user", "password"));
    }

    private static Map<String, String> start(String className, ServerObject object) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("class-name", className);
        attributes.put("jndi-name", Quoting.cli(jndi(object.name())));
        return attributes;
    }

    private static void copy(ServerObject object, String property, Map<String, String> attributes, String attribute,
            UnaryOperator<String> spelling) {
        if (object.properties().containsKey(property)) {
            attributes.put(attribute, spelling.apply(object.property(property)));
        }
    }

    private static Map<String, String> without(ServerObject object, String... attributes) {
        Map<String, String> properties = new LinkedHashMap<>(object.properties());
        List.of(attributes).forEach(properties::remove);
        return properties;
    }
}
