// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static io.github.backstop.description.wildfly.Configuration.text;
import static io.github.backstop.description.wildfly.Configuration.value;
import static io.github.backstop.description.wildfly.WildFlyObjects.JNDI_STRING;
import static io.github.backstop.description.wildfly.WildFlyObjects.SYSTEM_PROPERTY;
import static io.github.backstop.description.wildfly.WildFlyObjects.TIMEOUT;

import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Packed;
import java.beans.Introspector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns a server's configuration into objects, spelt as {@link WildFlyObjects} spells them. */
final class ConfigurationReader {
    private final Configuration configuration;
    private final DriverModules modules;
    private final Deployments deployments;
    private final Map<ServerObject.Id, ServerObject> known = new HashMap<>();
    private final List<ServerObject> objects = new ArrayList<>();

    ConfigurationReader(Configuration configuration, DriverModules modules, Deployments deployments) {
        this.configuration = configuration;
        this.modules = modules;
        this.deployments = deployments;
    }

    List<ServerObject> read(List<ServerObject> expected) throws IOException, RefusedException {
        expected.forEach(object -> known.putIfAbsent(object.id(), object));
        if (!configuration.timeout().isEmpty()) {
            setting(TIMEOUT, configuration.timeout());
        }
        configuration.systemProperties().forEach((name, value) -> setting(SYSTEM_PROPERTY + name, value));
        configuration.jndiStrings().forEach((name, value) -> setting(JNDI_STRING + name, value));
        configuration.adapter(Resources.MAIN).ifPresent(adapter -> objects.add(ServerObject
                .of(Kind.ADAPTER, WildFlyObjects.ADAPTER, properties(Kind.ADAPTER, WildFlyObjects.ADAPTER, adapter))
                .withFiles(deployments.content(Resources.RAR))));
        for (String level : Resources.ADAPTERS.keySet()) {
            configuration.factories(level).forEach((name, factory) -> objects.add(factory(name, level, factory)));
        }
        configuration.adminObjects().forEach(this::adminObject);
        for (Map.Entry<String, XmlElement> source : configuration.dataSources().entrySet()) {
            if (known.containsKey(new ServerObject.Id(Kind.DATA_SOURCE, source.getKey()))) {
                objects.add(dataSource(source.getKey(), source.getValue()));
            }
        }
        for (String name : configuration.deployments().keySet()) {
            deployment(name);
        }
        return objects;
    }

    private void setting(String name, String value) {
        if (known.containsKey(new ServerObject.Id(Kind.SETTING, name))) {
            objects.add(WildFlyObjects.setting(name, value));
        }
    }

    /** WildFly ignores the case of a name's first letter. */
    private Map<String, String> properties(Kind kind, String name, XmlElement owner) {
        ServerObject expected = known.get(new ServerObject.Id(kind, name));
        Set<String> spellings = expected == null ? Set.of() : expected.properties().keySet();
        Map<String, String> properties = new LinkedHashMap<>();
        Configuration.properties(owner).forEach((property, value) -> properties.put(spellings.stream()
                .filter(spelling -> Introspector.decapitalize(spelling).equals(Introspector.decapitalize(property)))
                .findFirst().orElse(Introspector.decapitalize(property)), value));
        return properties;
    }

    private ServerObject factory(String name, String level, XmlElement factory) {
        ServerObject expected = known.get(new ServerObject.Id(Kind.FACTORY, name));
        boolean named = expected == null || expected.properties().containsKey(ServerObject.POOL_NAME);
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(ServerObject.POOL_NAME, named ? factory.get("pool-name") : "");
        attributes.put(WildFlyObjects.TYPE, factory.get("class-name").replace(Resources.FACTORY_PREFIX, ""));
        attributes.put(WildFlyObjects.TRANSACTION_SUPPORT, level);
        attributes.put(WildFlyObjects.POOL_SIZE, text(factory, "max-pool-size"));
        attributes.put(WildFlyObjects.SECURITY_APPLICATION,
                factory.descendants("application").findAny().isPresent() ? "true" : "");
        return WildFlyObjects.object(Kind.FACTORY, name, attributes, properties(Kind.FACTORY, name, factory));
    }

    private void adminObject(String name, XmlElement object) {
        String className = object.get("class-name").replace(Resources.PACKAGE, "");
        if (PortProperties.isPort(object)) {
            Map<String, String> values = PortProperties.resolved(properties(Kind.PORT, name, object), configuration);
            if (!PortProperties.isEmptied(object, configuration)) {
                objects.add(WildFlyObjects.port(name, Packed.OTHER_PROPERTIES.unpack(values)));
            }
            return;
        }
        Map<String, String> values = properties(Kind.DESTINATION, name, object);
        objects.add(WildFlyObjects.object(Kind.DESTINATION, name, Map.of(WildFlyObjects.CLASS, className),
                className.startsWith(Resources.CASTABLE) ? Packed.OPTIONS.unpack(values) : values));
    }

    private ServerObject dataSource(String name, XmlElement source) throws RefusedException {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(ServerObject.POOL_NAME, source.get("pool-name"));
        attributes.put(WildFlyObjects.XA, String.valueOf(source.name().startsWith("xa-")));
        attributes.put(WildFlyObjects.CLASS, source.textOf(source.name() + "-class"));
        attributes.put(WildFlyObjects.POOL_SIZE, text(source, "max-pool-size"));
        attributes.put(WildFlyObjects.ISOLATION, source.textOf("transaction-isolation"));
        attributes.put(WildFlyObjects.VALIDATION, text(source, "check-valid-connection-sql"));
        attributes.put("user", value(source, "security", "user-name"));
        attributes.put("password", value(source, "security", "password"));
        String driver = source.textOf("driver");
        Optional<String> module = configuration.driverModule(driver);
        return WildFlyObjects.object(Kind.DATA_SOURCE, name, attributes, properties(Kind.DATA_SOURCE, name, source))
                .withFiles(module.isPresent() ? modules.jars(module.get()) : deployments.content(driver));
    }

    private void deployment(String name) throws IOException {
        Kind kind = Deployments.isConsole(name) ? Kind.CONSOLE : Kind.APPLICATION;
        boolean isKnown = known.containsKey(new ServerObject.Id(kind, name));
        if (isKnown || (kind == Kind.APPLICATION && deployments.usesAdapter(name))) {
            objects.add(ServerObject.of(kind, name, deployments.isEnabled(name) ? Map.of()
                    : Map.of(WildFlyObjects.ENABLED, "false")).withFiles(deployments.content(name)));
        }
    }
}
