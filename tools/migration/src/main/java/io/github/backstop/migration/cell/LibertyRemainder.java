// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.EnvironmentVariable;
import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.Origin.ConfigElement;
import io.github.backstop.description.application.PostgresAdvice;
import io.github.backstop.description.archive.Secrets;
import io.github.backstop.description.archive.XmlElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of Liberty's configuration that is not IBM's adapter. It is kept, with variables for its passwords. */
final class LibertyRemainder {
    private static final String VALUE = "(?i)value|defaultValue";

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
    Origin.Liberty read(Set<XmlElement> replaced, Set<XmlElement> referenced, Map<String, String> ids) {
        List<XmlElement> others = config.elements.stream().filter(element -> !replaced.contains(element)
                && !element.name().equals("featureManager")).toList();
        Set<String> used = uses(others.stream().filter(element -> !referenced.contains(element)));
        Set<String> usedByAdapter = uses(Stream.concat(replaced.stream(), referenced.stream()));
        Set<String> secretVariables = config.elements.stream().flatMap(LibertyRemainder::secretValues)
                .collect(Collectors.toSet());
        List<ConfigElement> kept = new ArrayList<>();
        for (XmlElement element : others) {
            String expression = element.name().equals("variable") ? "${" + element.get("name") + "}" : "\0";
            boolean obsolete = referenced.contains(element) ? !used.contains(element.get("id"))
                    : secretVariables.contains(expression) && usedByAdapter.contains(expression)
                            && !used.contains(expression);
            if (!obsolete) {
                kept.add(copy(element, secretVariables.contains(expression)));
                server.keptNames.add(config.variables.peek(element.get("jndiName")));
            }
        }
        List<String> names = kept.stream().map(ConfigElement::name).filter(name -> !name.equals("variable")).distinct()
                .toList();
        if (!names.isEmpty()) {
            server.note(server.source, "also has " + names + ", which only Liberty's files keep. For "
                    + "liberty-server.xml, copy the files that they name, server.env and bootstrap.properties too");
        }
        config.elements("dataSource").filter(this::usesPostgresXaClass)
                .forEach(dataSource -> server.note(dataSource.source(), PostgresAdvice.TEXT));
        List<XmlElement> platforms = managed("platform").toList();
        if (!platforms.isEmpty()) {
            kept.add(new ConfigElement("featureManager", Map.of(), "", platforms.stream().map(one -> copy(one, false))
                    .toList()));
        }
        return new Origin.Liberty(managed("feature").map(XmlElement::text).toList(), kept, secrets, ids);
    }

    Namespace namespace(Set<XmlElement> replaced) {
        List<String> features = Stream.concat(managed("feature"), managed("platform")).map(XmlElement::text).toList();
        if (!features.isEmpty()) {
            return LibertyFeatures.namespaceOf(features);
        }
        return replaced.stream().flatMap(LibertyRemainder::values).anyMatch(value -> value.contains("javax."))
                ? Namespace.JAVAX : Namespace.JAKARTA;
    }

    private Stream<XmlElement> managed(String name) {
        return config.elements("featureManager").flatMap(manager -> manager.children(name));
    }

    /** Returns the values of all attributes, and each expression within them. */
    private static Set<String> uses(Stream<XmlElement> elements) {
        Set<String> uses = new HashSet<>();
        elements.flatMap(LibertyRemainder::values).forEach(value -> uses.add(InputVariables.replace(value, body -> {
            uses.add("${" + body + "}");
            return "${" + body + "}";
        })));
        return uses;
    }

    /** Liberty infers the class from the driver's properties, and may choose XA if no type is given. */
    private boolean usesPostgresXaClass(XmlElement dataSource) {
        String xa = "javax.sql.XADataSource";
        String type = config.variables.peek(dataSource.get("type"));
        String reference = dataSource.get("jdbcDriverRef");
        String className = Stream.concat(dataSource.children("jdbcDriver"),
                        config.element("jdbcDriver", reference).stream())
                .map(driver -> config.variables.peek(driver.get(xa))).findFirst().orElse("");
        return (type.isEmpty() || type.equals(xa)) && (className.equals(PostgresAdvice.DRIVER_CLASS)
                || (className.isEmpty() && dataSource.children("properties.postgresql").findAny().isPresent()));
    }

    private static Stream<String> values(XmlElement element) {
        return Stream.concat(element.attributes().values().stream(), element.children().stream()
                .flatMap(LibertyRemainder::values));
    }

    /** Returns the expressions within secrets, because their variables are secrets too. */
    private static Stream<String> secretValues(XmlElement element) {
        List<String> expressions = new ArrayList<>();
        element.attributes().forEach((name, value) -> {
            if (isSecret(element, name, value)) {
                InputVariables.replace(value, body -> {
                    expressions.add("${" + body + "}");
                    return "";
                });
            }
        });
        return Stream.concat(expressions.stream(), element.children().stream().flatMap(LibertyRemainder::secretValues));
    }

    /** A variable, a property or a JNDI entry says in its name what its value is. */
    private static boolean isSecret(XmlElement element, String name, String value) {
        return Secrets.holdsSecret(name, value) || (name.matches(VALUE) && namesSecret(element));
    }

    private static boolean namesSecret(XmlElement element) {
        return Stream.of("name", "jndiName", "id").anyMatch(key -> Secrets.isSecret(element.get(key), "")
                || Secrets.isSecret(element.textOf(key), ""));
    }

    /** @param secretValue whether its value is a secret, as that of a variable that is used as a password */
    private ConfigElement copy(XmlElement element, boolean secretValue) {
        Map<String, String> attributes = new LinkedHashMap<>();
        element.attributes().forEach((name, value) -> {
            boolean secret = secretValue && name.matches(VALUE);
            attributes.put(name, name.equals("classProviderRef") ? Stream.of(value.split("\\s*,\\s*", -1))
                    .map(id -> adapters.contains(id) ? "backstop" : id).collect(Collectors.joining(","))
                    : masked(element, name, value, secret));
        });
        attributes.remove("schemaLocation");
        if (config.variablesOfOneEnvironment.contains(element) && attributes.containsKey("value")) {
            // The include is gone, and a value would outrank secrets.env in every other environment.
            attributes.put("defaultValue", attributes.remove("value"));
        }
        // any attribute may also be written as a child
        boolean secretChild = secretValue || namesSecret(element);
        return new ConfigElement(element.name(), attributes,
                masked(element, element.name(), element.text(), secretValue), element.children().stream()
                        .map(child -> copy(child, secretChild && child.name().matches(VALUE))).toList());
    }

    private String masked(XmlElement element, String name, String value, boolean secret) {
        if (value.isEmpty() || value.matches("\\$\\{[^${}]+}|true|false")
                || !(secret || isSecret(element, name, value))) {
            return value;
        }
        String id = element.get("id") + element.get("name");
        String owner = (element.name() + " " + (id.isEmpty() && name.matches(VALUE) ? element.get("jndiName") : id))
                .strip();
        String variable = config.variables.claim(EnvironmentVariable.nameFor(owner + " " + name));
        secrets.put(variable, name + " of " + owner + " (" + element.source() + "). Only for Liberty");
        return "${env." + variable + "}";
    }
}
