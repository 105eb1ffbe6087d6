// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.internal.EnvironmentVariable;
import io.github.backstop.migration.internal.LibertyFeatures;
import io.github.backstop.migration.internal.Namespace;
import io.github.backstop.migration.internal.Origin;
import io.github.backstop.migration.internal.PostgresAdvice;
import io.github.backstop.migration.internal.Origin.ConfigElement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of Liberty's configuration that is not IBM's adapter. It is kept, with variables for its passwords. */
final class LibertyRemainder {
    private final LibertyConfig config;
    private final ServerInput server;
    private final Set<String> adapters;
    private final Map<String, String> secrets = new LinkedHashMap<>();

    LibertyRemainder(LibertyConfig config, ServerInput server, Set<String> adapters) {
        this.config = config;
        this.server = server;
        this.adapters = adapters;
    }

    /** @param referenced pools and credentials of the replaced elements; they stay if another element uses them too */
    Origin origin(Set<XmlElement> replaced, Set<XmlElement> referenced) {
        List<XmlElement> others = config.elements.stream().filter(element -> !replaced.contains(element)
                && !element.name().equals("featureManager")).toList();
        String used = others.stream().filter(element -> !referenced.contains(element))
                .flatMap(LibertyRemainder::values).collect(Collectors.joining("\n", "\n", "\n"));
        String usedByAdapter = Stream.concat(replaced.stream(), referenced.stream()).flatMap(LibertyRemainder::values)
                .collect(Collectors.joining("\n"));
        Set<String> secretVariables = config.elements.stream().flatMap(LibertyRemainder::secretValues)
                .collect(Collectors.toSet());
        List<ConfigElement> kept = new ArrayList<>();
        for (XmlElement element : others) {
            String expression = element.name().equals("variable") ? "${" + element.get("name") + "}" : "\0";
            boolean obsolete = referenced.contains(element) ? !used.contains("\n" + element.get("id") + "\n")
                    : secretVariables.contains(expression) && usedByAdapter.contains(expression)
                            && !used.contains(expression);
            if (!obsolete) {
                kept.add(copy(element, secretVariables.contains(expression)));
                server.keptNames.add(config.resolve(element.get("jndiName")));
            }
        }
        List<String> names = kept.stream().map(ConfigElement::name).filter(name -> !name.equals("variable")).distinct()
                .toList();
        if (!names.isEmpty()) {
            server.note(server.source, "also has " + names + ", which only liberty-server.xml keeps; copy the files "
                    + "that they name, server.env and bootstrap.properties to the new server");
        }
        config.elements("dataSource").filter(this::usesPostgresXaClass)
                .forEach(dataSource -> server.note(dataSource.source(), PostgresAdvice.TEXT));
        List<String> features = config.elements("featureManager").flatMap(manager -> manager.children.stream())
                .filter(child -> child.name().equals("feature")).map(XmlElement::text).toList();
        List<XmlElement> platforms = config.elements("featureManager").flatMap(manager -> manager.children("platform"))
                .toList();
        if (!platforms.isEmpty()) {
            kept.add(new ConfigElement("featureManager", Map.of(), "", platforms.stream().map(one -> copy(one, false))
                    .toList()));
        }
        boolean jakarta = (features.isEmpty() && platforms.isEmpty()) ? !usedByAdapter.contains("javax.")
                : LibertyFeatures.namespaceOf(Stream.concat(features.stream(), platforms.stream().map(XmlElement::text))
                        .toList()) == Namespace.JAKARTA;
        return new Origin(Origin.Type.LIBERTY, jakarta ? Namespace.JAKARTA : Namespace.JAVAX, server.notes,
                server.keptNames, features, kept, secrets);
    }

    /** Liberty infers the class from the driver's properties, and may choose XA if no type is given. */
    private boolean usesPostgresXaClass(XmlElement dataSource) {
        String xa = "javax.sql.XADataSource";
        String type = config.resolve(dataSource.get("type"));
        String reference = dataSource.get("jdbcDriverRef");
        String className = Stream.concat(dataSource.children("jdbcDriver"),
                        config.elements("jdbcDriver").filter(driver -> driver.get("id").equals(reference)))
                .map(driver -> config.resolve(driver.get(xa))).findFirst().orElse("");
        return (type.isEmpty() || type.equals(xa)) && (className.equals(PostgresAdvice.DRIVER_CLASS)
                || (className.isEmpty() && dataSource.children("properties.postgresql").findAny().isPresent()));
    }

    private static Stream<String> values(XmlElement element) {
        return Stream.concat(element.attributes.values().stream(), element.children.stream()
                .flatMap(LibertyRemainder::values));
    }

    private static Stream<String> secretValues(XmlElement element) {
        return Stream.concat(element.attributes.keySet().stream().filter(name -> FlatAttributes.isSecret(name, ""))
                .map(element::get), element.children.stream().flatMap(LibertyRemainder::secretValues));
    }

    /** @param secretValue whether the element defines a variable that is used as a password */
    private ConfigElement copy(XmlElement element, boolean secretValue) {
        Map<String, String> attributes = new LinkedHashMap<>();
        element.attributes.forEach((name, value) -> {
            boolean secret = name.matches("value|defaultValue")
                    && (secretValue || FlatAttributes.isSecret(element.get("name"), ""));
            attributes.put(name, name.equals("classProviderRef") ? Stream.of(value.split("\\s*,\\s*", -1))
                    .map(id -> adapters.contains(id) ? "backstop" : id).collect(Collectors.joining(","))
                    : masked(element, name, value, secret));
        });
        attributes.remove("schemaLocation");
        return new ConfigElement(element.name(), attributes, masked(element, element.name(), element.text(), false),
                element.children.stream().map(child -> copy(child, false)).toList());
    }

    private String masked(XmlElement element, String name, String value, boolean secret) {
        if (value.isEmpty() || value.matches("\\$\\{[^${}]+}|true|false")
                || !(secret || FlatAttributes.isSecret(name, value)
                || DataSourceReader.hasCredentials(value))) {
            return value;
        }
        String owner = (element.name() + " " + element.get("id") + element.get("name")).strip();
        String variable = EnvironmentVariable.nameFor(owner + " " + name);
        while (secrets.putIfAbsent(variable, name + " of " + owner + " (" + element.source() + ")") != null) {
            variable += "_" + secrets.size();
        }
        return "${env." + variable + "}";
    }
}
