// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.application.XmlDocuments;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** A domain's configuration at one moment. Payara saves it before asadmin returns, so reading it needs no call. */
final class DomainXml {
    private final Element root;
    private final Element server;
    private final Element config;
    private final Map<ResourceType, Map<String, Resource>> resources = new EnumMap<>(ResourceType.class);

    DomainXml(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            root = XmlDocuments.parse(in);
        }
        server = named(below(root, "servers", "server"), "server")
                .orElseThrow(() -> new IOException(file + " has no server"));
        config = named(below(root, "configs", "config"), server.getAttribute("config-ref"))
                .orElseThrow(() -> new IOException(file + " has no configuration for its server"));
        for (ResourceType type : ResourceType.values()) {
            Map<String, Resource> byName = new LinkedHashMap<>();
            below(root, "resources", type.element).map(element -> resource(type, element))
                    .forEach(resource -> byName.put(resource.name(), resource));
            resources.put(type, byName);
        }
    }

    private static Resource resource(ResourceType type, Element element) {
        Map<Attribute, String> attributes = new EnumMap<>(Attribute.class);
        for (Attribute attribute : Attribute.values()) {
            if (element.hasAttribute(attribute.xmlName)) {
                attributes.put(attribute, element.getAttribute(attribute.xmlName));
            }
        }
        return new Resource(type, element.getAttribute(type.key), attributes, values(element, "property"));
    }

    List<Resource> resources(ResourceType type) {
        return List.copyOf(resources.get(type).values());
    }

    Optional<Resource> resource(ResourceType type, String name) {
        return Optional.ofNullable(resources.get(type).get(name));
    }

    Optional<Resource> connectorPool(String jndiName) {
        return resource(ResourceType.CONNECTOR_RESOURCE, jndiName).flatMap(resource ->
                resource(ResourceType.CONNECTOR_POOL, resource.attribute(Attribute.CONNECTOR_POOL)));
    }

    Optional<Resource> jdbcPool(String jndiName) {
        return resource(ResourceType.JDBC_RESOURCE, jndiName)
                .flatMap(resource -> resource(ResourceType.JDBC_POOL, resource.attribute(Attribute.JDBC_POOL)));
    }

    /** Returns the JNDI names that lead to a pool; none for another resource. */
    List<String> namesOf(Resource pool) {
        if (pool.type() != ResourceType.CONNECTOR_POOL && pool.type() != ResourceType.JDBC_POOL) {
            return List.of();
        }
        boolean jdbc = pool.type() == ResourceType.JDBC_POOL;
        return resources(jdbc ? ResourceType.JDBC_RESOURCE : ResourceType.CONNECTOR_RESOURCE).stream()
                .filter(resource -> resource.attribute(Attribute.JDBC_POOL).equals(pool.name())).map(Resource::name)
                .toList();
    }

    String configName() {
        return config.getAttribute("name");
    }

    /** Returns an attribute of a service in the server's configuration, or an empty text for the default. */
    String setting(String service, String attribute) {
        return below(config, service).map(element -> element.getAttribute(attribute)).findFirst().orElse("");
    }

    boolean hasNodeId() {
        return below(config, "transaction-service")
                .anyMatch(service -> values(service, "property").containsKey(Settings.NODE_ID));
    }

    List<String> jvmOptions() {
        return below(config, "java-config", "jvm-options").map(option -> option.getTextContent().strip()).toList();
    }

    /** Returns those of the server itself, which override all others. */
    Map<String, String> ownSystemProperties() {
        return values(server, "system-property");
    }

    /** Returns those that are in force on the server, without the JVM's options. */
    Map<String, String> systemProperties() {
        Map<String, String> all = new LinkedHashMap<>();
        Stream.of(root, config, server).forEach(owner -> all.putAll(values(owner, "system-property")));
        return all;
    }

    /** Returns an attribute of a network listener, or an empty text. */
    String listener(String name, String attribute) {
        String value = named(below(config, "network-config", "network-listeners", "network-listener"), name)
                .map(listener -> listener.getAttribute(attribute)).orElse("");
        return value.matches("\\$\\{.*}")
                ? systemProperties().getOrDefault(value.substring(2, value.length() - 1), value) : value;
    }

    List<String> applications() {
        return below(root, "applications", "application").map(application -> application.getAttribute("name")).toList();
    }

    boolean isEnabled(String application) {
        return below(server, "application-ref").anyMatch(reference -> reference.getAttribute("ref").equals(application)
                && !reference.getAttribute("enabled").equals("false"));
    }

    /** Returns the text of all that the server reads, apart from its resources and its own system properties. */
    String configurationText() throws IOException {
        return XmlDocuments.text(config);
    }

    private static Map<String, String> values(Element owner, String kind) {
        Map<String, String> values = new LinkedHashMap<>();
        below(owner, kind).forEach(element -> values.put(element.getAttribute("name"), element.getAttribute("value")));
        return values;
    }

    private static Optional<Element> named(Stream<Element> elements, String name) {
        return elements.filter(element -> element.getAttribute("name").equals(name)).findFirst();
    }

    private static Stream<Element> below(Element parent, String... path) {
        Stream<Element> found = Stream.of(parent);
        for (String name : path) {
            found = found.flatMap(element -> XmlDocuments.children(element, name).stream());
        }
        return found;
    }
}
