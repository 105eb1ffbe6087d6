// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.server.ServerObject.POOL_NAME;

import io.github.backstop.description.model.DefaultNames;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Packed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates between an object and the resources that Payara has for it. Each direction is beside the other. */
final class ObjectResources {
    static final String ADAPTER = "backstop";
    /** The properties of an object that are attributes of a resource. */
    static final String TYPE = "type";
    static final String CLASS = "class";
    static final String TRANSACTION_SUPPORT = "transactionSupport";
    static final String POOL_SIZE = "poolSize";
    static final String VALIDATION_TABLE = "validationTable";
    static final String ISOLATION = "isolation";

    private static final String JMS = "jakarta.jms.";
    private static final String PORT_FORM = "io.github.backstop.ra.BackstopListenerPort";
    private static final String PORT_SETTINGS = "io.github.backstop.ra.ListenerPortSettings";

    private ObjectResources() { }

    /** Returns them in the order of their creation; none for an object that is no resource. */
    static List<Resource> of(ServerObject object) {
        return of(object, Optional.empty());
    }

    /**
     * The same for an object that a server may have already.
     *
     * @param stored its pool, which keeps its name, or a port's administered object, which keeps its class
     */
    static List<Resource> of(ServerObject object, Optional<Resource> stored) {
        Map<String, String> properties = new LinkedHashMap<>(object.properties());
        properties.values().removeIf(String::isEmpty); // asadmin can store none
        String name = object.name();
        return switch (object.kind()) {
            case SETTING -> Settings.jndiString(object).stream().toList();
            case ADAPTER -> List.of(new Resource(ResourceType.ADAPTER_CONFIG, ADAPTER, Map.of(), properties));
            case FACTORY -> factory(name, poolName(name, properties, stored), properties);
            case DATA_SOURCE -> dataSource(name, poolName(name, properties, stored), properties);
            case DESTINATION -> List.of(destination(name, properties));
            case PORT -> List.of(port(name, properties,
                    stored.map(port -> port.attribute(Attribute.RESOURCE_TYPE)).orElse(PORT_FORM)));
            case DRIVER, ACTIVATION, CONSOLE, APPLICATION -> List.of();
        };
    }

    private static String poolName(String jndiName, Map<String, String> properties, Optional<Resource> stored) {
        Optional<String> named = Optional.ofNullable(properties.remove(POOL_NAME));
        return stored.map(Resource::name).or(() -> named).orElse(DefaultNames.ofPool(jndiName));
    }

    private static List<Resource> factory(String jndiName, String pool, Map<String, String> properties) {
        Map<Attribute, String> attributes = new LinkedHashMap<>();
        attributes.put(Attribute.POOL_ADAPTER, ADAPTER);
        attributes.put(Attribute.CONNECTION_DEFINITION, JMS + properties.remove(TYPE));
        move(properties, TRANSACTION_SUPPORT, attributes, Attribute.TRANSACTION_SUPPORT);
        move(properties, POOL_SIZE, attributes, Attribute.MAXIMUM_SIZE);
        if (attributes.getOrDefault(Attribute.MAXIMUM_SIZE, "").matches("[0-7]")) {
            attributes.put(Attribute.STEADY_SIZE, "0"); // the server's own default would be more
        }
        return List.of(new Resource(ResourceType.CONNECTOR_POOL, pool, attributes, properties),
                new Resource(ResourceType.CONNECTOR_RESOURCE, jndiName, Map.of(Attribute.CONNECTOR_POOL, pool),
                        Map.of()));
    }

    static ServerObject factory(String jndiName, Resource pool) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put(POOL_NAME, pool.name());
        properties.put(TYPE, pool.attribute(Attribute.CONNECTION_DEFINITION).replace(JMS, ""));
        properties.put(TRANSACTION_SUPPORT, pool.attribute(Attribute.TRANSACTION_SUPPORT));
        properties.put(POOL_SIZE, pool.attribute(Attribute.MAXIMUM_SIZE));
        return object(Kind.FACTORY, jndiName, properties, pool.properties());
    }

    private static List<Resource> dataSource(String jndiName, String pool, Map<String, String> properties) {
        Map<Attribute, String> attributes = new LinkedHashMap<>();
        move(properties, TYPE, attributes, Attribute.RESOURCE_TYPE);
        move(properties, CLASS, attributes, Attribute.DATA_SOURCE_CLASS);
        attributes.put(Attribute.STEADY_SIZE, "0");
        move(properties, POOL_SIZE, attributes, Attribute.MAXIMUM_SIZE);
        if (properties.containsKey(VALIDATION_TABLE)) {
            attributes.put(Attribute.VALIDATES, "true");
            attributes.put(Attribute.VALIDATION_METHOD, "table");
            attributes.put(Attribute.VALIDATION_TABLE, properties.remove(VALIDATION_TABLE));
        }
        move(properties, ISOLATION, attributes, Attribute.ISOLATION);
        return List.of(new Resource(ResourceType.JDBC_POOL, pool, attributes, properties),
                new Resource(ResourceType.JDBC_RESOURCE, jndiName, Map.of(Attribute.JDBC_POOL, pool), Map.of()));
    }

    static ServerObject dataSource(String jndiName, Resource pool) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put(POOL_NAME, pool.name());
        properties.put(TYPE, pool.attribute(Attribute.RESOURCE_TYPE));
        properties.put(CLASS, pool.attribute(Attribute.DATA_SOURCE_CLASS));
        properties.put(POOL_SIZE, pool.attribute(Attribute.MAXIMUM_SIZE));
        properties.put(VALIDATION_TABLE, pool.validationTable());
        properties.put(ISOLATION, pool.attribute(Attribute.ISOLATION));
        return object(Kind.DATA_SOURCE, jndiName, properties, pool.properties());
    }

    private static Resource destination(String jndiName, Map<String, String> properties) {
        Map<Attribute, String> attributes = new LinkedHashMap<>();
        attributes.put(Attribute.OBJECT_ADAPTER, ADAPTER);
        attributes.put(Attribute.RESOURCE_TYPE, JMS + properties.remove(TYPE));
        move(properties, CLASS, attributes, Attribute.OBJECT_CLASS);
        return new Resource(ResourceType.ADMIN_OBJECT, jndiName, attributes,
                attributes.containsKey(Attribute.OBJECT_CLASS) ? Packed.OPTIONS.pack(properties) : properties);
    }

    private static Resource port(String jndiName, Map<String, String> properties, String type) {
        Map<Attribute, String> attributes = new LinkedHashMap<>();
        attributes.put(Attribute.OBJECT_ADAPTER, ADAPTER);
        attributes.put(Attribute.RESOURCE_TYPE, type);
        return new Resource(ResourceType.ADMIN_OBJECT, jndiName, attributes,
                type.equals(PORT_FORM) ? Packed.OTHER_PROPERTIES.pack(properties) : properties);
    }

    /** Returns a port or a destination. */
    static ServerObject administered(Resource stored) {
        String type = stored.attribute(Attribute.RESOURCE_TYPE);
        if (type.equals(PORT_FORM) || type.equals(PORT_SETTINGS)) {
            return object(Kind.PORT, stored.name(), Map.of(), Packed.OTHER_PROPERTIES.unpack(stored.properties()));
        }
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put(TYPE, type.replace(JMS, ""));
        // Payara's admin console also stores the class where the type has only one.
        properties.put(CLASS, type.equals(JMS + "Destination") ? stored.attribute(Attribute.OBJECT_CLASS) : "");
        return object(Kind.DESTINATION, stored.name(), properties, Packed.OPTIONS.unpack(stored.properties()));
    }

    private static void move(Map<String, String> from, String property, Map<Attribute, String> to,
            Attribute attribute) {
        if (from.containsKey(property)) {
            to.put(attribute, from.remove(property));
        }
    }

    static ServerObject object(Kind kind, String name, Map<String, String> attributes, Map<String, String> properties) {
        Map<String, String> all = new LinkedHashMap<>(attributes);
        all.putAll(properties);
        all.values().removeIf(String::isEmpty);
        return ServerObject.of(kind, name, all);
    }
}
