// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.archive.XmlFile;
import io.github.backstop.description.server.RefusedException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A server's XML file, which WildFly rewrites after each change. Unlike the command line, it also answers while the
 * server is stopped or does not boot, and reading it changes nothing.
 */
final class Configuration {
    private static final Set<String> POOLS = Set.of("datasource", "xa-datasource");

    private final XmlElement root;
    private final Map<String, String> systemProperties = new LinkedHashMap<>();
    private final Map<String, XmlElement> adapters = new LinkedHashMap<>();
    private final Map<String, XmlElement> deployments = new LinkedHashMap<>();
    private final Map<String, XmlElement> adminObjects;
    private final Map<String, XmlElement> dataSources;

    private Configuration(XmlElement root) {
        this.root = root;
        root.children("system-properties").flatMap(all -> all.children("property"))
                .forEach(property -> systemProperties.put(property.get("name"), property.get("value")));
        root.descendants("resource-adapter").forEach(adapter -> adapters.put(adapter.get("id"), adapter));
        root.children("deployments").flatMap(all -> all.children("deployment"))
                .forEach(deployment -> deployments.put(deployment.get("name"), deployment));
        adminObjects = byJndiName(adapter(Resources.MAIN).stream().flatMap(one -> one.descendants("admin-object")));
        dataSources = byJndiName(root.descendants("datasources").flatMap(all -> all.children().stream())
                .filter(element -> POOLS.contains(element.name())));
    }

    static Configuration read(Path file) throws RefusedException {
        try {
            return new Configuration(XmlFile.read(file.getParent(), file));
        } catch (UnreadableInputException e) {
            throw new RefusedException("WildFly's configuration cannot be read: " + e.getMessage());
        }
    }

    private static Map<String, XmlElement> byJndiName(Stream<XmlElement> elements) {
        Map<String, XmlElement> all = new LinkedHashMap<>();
        elements.forEach(element -> all.put(JndiNames.plain(element.get("jndi-name")), element));
        return all;
    }

    /** Returns the children of a type that have a name and a text. */
    static Map<String, String> properties(XmlElement owner) {
        Map<String, String> properties = new LinkedHashMap<>();
        owner.children().stream().filter(child -> child.name().endsWith("-property"))
                .forEach(property -> properties.put(property.get("name"), property.text()));
        return properties;
    }

    /** Finds a value that is an element in older schemas, and an attribute in newer ones. */
    static String value(XmlElement owner, String parent, String name) {
        return owner.descendants(parent).findFirst()
                .map(found -> found.get(name).isEmpty() ? found.textOf(name) : found.get(name)).orElse("");
    }

    static String text(XmlElement owner, String descendant) {
        return owner.descendants(descendant).findFirst().map(XmlElement::text).orElse("");
    }

    Map<String, String> systemProperties() {
        return systemProperties;
    }

    Optional<XmlElement> adapter(String level) {
        return Optional.ofNullable(adapters.get(Resources.ADAPTERS.get(level)));
    }

    /** By JNDI name, as are the next three. */
    Map<String, XmlElement> factories(String level) {
        return byJndiName(adapter(level).stream().flatMap(adapter -> adapter.descendants("connection-definition")));
    }

    Map<String, XmlElement> adminObjects() {
        return adminObjects;
    }

    Map<String, XmlElement> dataSources() {
        return dataSources;
    }

    Map<String, String> jndiStrings() {
        Map<String, String> strings = new LinkedHashMap<>();
        root.descendants("bindings").flatMap(all -> all.children("simple"))
                .forEach(binding -> strings.put(JndiNames.plain(binding.get("name")), binding.get("value")));
        return strings;
    }

    /** Returns the module of a JDBC driver, in WildFly's spelling. */
    Optional<String> driverModule(String driver) {
        return root.descendants("drivers").flatMap(all -> all.children("driver"))
                .filter(found -> found.get("name").equals(driver)).findFirst().map(found -> found.get("module"));
    }

    Map<String, XmlElement> deployments() {
        return deployments;
    }

    String timeout() {
        return value(root, "coordinator-environment", "default-timeout");
    }

    /** This and the next two can be expressions. */
    String nodeId() {
        String id = value(root, "core-environment", "node-identifier");
        return id.isEmpty() ? "1" : id;
    }

    /** Returns the port before the offset, the offset and the address of a socket binding. */
    List<String> socket(String binding) throws RefusedException {
        XmlElement group = root.children("socket-binding-group").findFirst().orElseThrow(() -> lacks(binding));
        XmlElement socket = group.children("socket-binding").filter(found -> found.get("name").equals(binding))
                .findFirst().orElseThrow(() -> lacks(binding));
        String network = socket.get("interface").isEmpty() ? group.get("default-interface") : socket.get("interface");
        String address = root.descendants("interface").filter(found -> found.get("name").equals(network)).findFirst()
                .map(found -> found.get("inet-address", "value")).orElse("");
        boolean fixed = socket.get("fixed-port").equals("true") || group.get("port-offset").isEmpty();
        return List.of(socket.get("port"), fixed ? "0" : group.get("port-offset"), address);
    }

    private static RefusedException lacks(String binding) {
        return new RefusedException("WildFly's configuration has no socket binding \"" + binding + "\".");
    }

    /** Returns the binding of the management interface for http or https; empty if it has none. */
    String managementBinding(String scheme) {
        return root.descendants("http-interface").findFirst().map(found -> found.get("socket-binding", scheme))
                .orElse("");
    }

    String webBinding(String scheme) {
        return value(root, scheme + "-listener", "socket-binding");
    }
}
