// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.model.DefaultNames;
import java.beans.Introspector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores a port's values so that they can change without a reload. WildFly asks for one after each change or removal of
 * an object's property, so the property only names a system property, which holds the value.
 */
final class PortProperties {
    private static final String PREFIX = "listener-port.";
    /** The default is a blank, which leaves the property unset. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(" + Pattern.quote(PREFIX) + "[\\w.-]+): }");
    private static final Set<String> CLASSES = Set.of(Resources.PACKAGE + "ListenerPortSettings",
            Resources.PACKAGE + "BackstopListenerPort");

    private final Configuration configuration;
    private final Set<String> taken = new HashSet<>();

    PortProperties(Configuration configuration) {
        this.configuration = configuration;
        taken.addAll(configuration.systemProperties().keySet());
        configuration.adminObjects().values().forEach(object ->
                Configuration.properties(object).values().forEach(value -> holder(value).ifPresent(taken::add)));
    }

    static boolean isPort(XmlElement adminObject) {
        return CLASSES.contains(adminObject.get("class-name"));
    }

    /** Returns whether the object is what a removal without a restart has left. */
    static boolean isEmptied(XmlElement object, Configuration configuration) {
        Map<String, String> stored = Configuration.properties(object);
        return !stored.isEmpty() && resolved(stored, configuration).isEmpty();
    }

    static Map<String, String> resolved(Map<String, String> stored, Configuration configuration) {
        Map<String, String> values = new LinkedHashMap<>(stored);
        values.replaceAll((name, value) -> holder(value)
                .map(holder -> configuration.systemProperties().getOrDefault(holder, "")).orElse(value));
        values.values().removeIf(String::isBlank);
        return values;
    }

    private static Optional<String> holder(String value) {
        Matcher reference = REFERENCE.matcher(value);
        return reference.matches() ? Optional.of(reference.group(1)) : Optional.empty();
    }

    /** Returns whether the object itself has a value that must go. */
    static boolean needsReload(XmlElement object, Map<String, String> wanted) {
        return Configuration.properties(object).entrySet().stream()
                .filter(stored -> holder(stored.getValue()).isEmpty())
                .anyMatch(stored -> !stored.getValue().equals(wanted.get(Introspector.decapitalize(stored.getKey()))));
    }

    /**
     * Returns the operations that give an existing object the port's properties.
     *
     * @param restarts whether the server restarts anyway, so that the object itself can be tidied
     */
    List<String> store(Resource port, String name, Map<String, String> stored, boolean restarts) {
        List<String> lines = new ArrayList<>();
        Map<String, String> missing = new LinkedHashMap<>(port.properties());
        stored.forEach((spelling, text) -> {
            String property = Introspector.decapitalize(spelling);
            String value = port.properties().get(property);
            Optional<String> holder = holder(text);
            holder.ifPresent(systemProperty -> set(systemProperty, value, lines));
            if (restarts && (holder.isEmpty() || value == null)) {
                lines.add(port.removeProperty(spelling));
            } else {
                missing.remove(property);
            }
        });
        missing.forEach((property, value) -> {
            String holder = Resources.freeName(PREFIX + DefaultNames.plain(name) + "." + property, taken);
            set(holder, value, lines);
            lines.add(port.addProperty(property, "${" + holder + ": }"));
        });
        return lines;
    }

    private void set(String holder, String value, List<String> lines) {
        String present = configuration.systemProperties().get(holder);
        if (Objects.equals(present, value)) {
            return;
        }
        Resource wanted = Resources.systemProperty(holder, Objects.toString(value, ""));
        if (value == null) {
            lines.add(wanted.remove());
        } else if (present == null) {
            lines.addAll(wanted.add());
        } else {
            lines.addAll(wanted.changesFrom(Resources.systemProperty(holder, present)));
        }
    }
}
