// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Quoting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The objects of the kind SETTING. Each has one property, and its name says where Payara keeps it. */
final class Settings {
    static final String NODE_ID = "xa-servername";
    /** Without it, transactions begin beside a recovery that waits, which can lose or repeat work. */
    static final String RESYNCH_TIMEOUT = "fish.payara.jts.RecoveryResynchTimeout";

    private static final String JVM_OPTION = "JVM option ";
    private static final String SYSTEM_PROPERTY = "system property ";
    private static final String JNDI_STRING = "JNDI string ";
    private static final String STRING_FACTORY = "org.glassfish.resources.custom.factory.PrimitivesAndStringFactory";

    /** An attribute of a service in the server's configuration. */
    enum Service {
        RECOVERY("transaction-service", "automatic-recovery", "automatic-recovery", "false"),
        TIMEOUT("transaction-service", "timeout-in-seconds", "transactionTimeout", "0"),
        CLASS_LOADING("connector-service", "class-loading-policy", "class-loading-policy", "derived");

        private final String element;
        private final String attribute;
        private final String property;
        final String defaultValue;

        Service(String element, String attribute, String property, String defaultValue) {
            this.element = element;
            this.attribute = attribute;
            this.property = property;
            this.defaultValue = defaultValue;
        }

        static Optional<Service> of(ServerObject setting) {
            return Stream.of(values())
                    .filter(one -> setting.kind() == Kind.SETTING && one.path().equals(setting.name())).findFirst();
        }

        /** Returns its dotted name below the configuration. */
        String path() {
            return element + "." + attribute;
        }

        ServerObject with(String value) {
            return ServerObject.of(Kind.SETTING, path(), Map.of(property, value));
        }

        String valueIn(DomainXml xml) {
            String value = xml.setting(element, attribute);
            return value.isEmpty() ? defaultValue : value;
        }
    }

    private Settings() { }

    static ServerObject jvmOption(String name, String value) {
        return ServerObject.of(Kind.SETTING, JVM_OPTION + name, Map.of(name, value));
    }

    static ServerObject systemProperty(String name, String value) {
        return ServerObject.of(Kind.SETTING, SYSTEM_PROPERTY + name, Map.of(name, value));
    }

    static ServerObject jndiString(String name, String value) {
        return ServerObject.of(Kind.SETTING, JNDI_STRING + name, Map.of(name, value));
    }

    /** Returns the name of the system property that a JVM option sets. */
    static Optional<String> jvmOptionName(ServerObject object) {
        return nameAfter(JVM_OPTION, object);
    }

    static Optional<String> systemPropertyName(ServerObject object) {
        return nameAfter(SYSTEM_PROPERTY, object);
    }

    static Optional<String> jndiStringName(ServerObject object) {
        return nameAfter(JNDI_STRING, object);
    }

    private static Optional<String> nameAfter(String prefix, ServerObject object) {
        return object.kind() == Kind.SETTING && object.name().startsWith(prefix)
                ? Optional.of(object.name().substring(prefix.length())) : Optional.empty();
    }

    /** Returns the system property for which a variable such as BACKSTOP_WEBHOOK_URL stands. */
    static Optional<String> ofVariable(String variable) {
        return new ServerProperties(new Properties(), Map.of(variable, "any")).all().stringPropertyNames().stream()
                .findFirst();
    }

    static String value(ServerObject setting) {
        return setting.properties().values().stream().findFirst().orElse("");
    }

    /** Returns the resource of a JNDI string. */
    static Optional<Resource> jndiString(ServerObject setting) {
        Map<Attribute, String> attributes = new LinkedHashMap<>();
        attributes.put(Attribute.RESOURCE_TYPE, "java.lang.String");
        attributes.put(Attribute.FACTORY_CLASS, STRING_FACTORY);
        return jndiStringName(setting).map(name -> new Resource(ResourceType.CUSTOM_RESOURCE, name, attributes,
                value(setting).isEmpty() ? Map.of() : Map.of("value", value(setting))));
    }

    /** Returns the command that creates or replaces a system property. */
    static List<String> creation(String systemProperty, String value) {
        return Asadmin.command(List.of("create-system-properties"), Quoting.properties(Map.of(systemProperty, value)));
    }

    /** Returns the value of the last option that sets this system property. */
    static Optional<String> inJvmOptions(DomainXml xml, String name) {
        String start = "-D" + name + "=";
        return xml.jvmOptions().stream().filter(option -> option.startsWith(start))
                .map(option -> option.substring(start.length())).reduce((earlier, later) -> later);
    }
}
