// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.EnvironmentVariable;
import io.github.backstop.description.archive.Source;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of WildFly's management model that a file defines: attributes by address. */
final class WildFlyModel {
    private static final String PROPERTY = "system-property";

    /** A resource of the model. Its address alternates between types and names. */
    record Entry(List<String> address, Map<String, String> attributes, Source source) {

        String name() {
            return address.get(address.size() - 1);
        }

        String get(String attribute) {
            return attributes.getOrDefault(attribute, "");
        }
    }

    /** One step of an address, with what lies below it. */
    private static final class Step {
        private final Map<String, Step> below = new LinkedHashMap<>();
        private Entry entry;
    }

    /** What the file has besides, by where it first occurs. */
    final Map<String, Source> others = new LinkedHashMap<>();
    final Set<String> otherJndiNames = new HashSet<>();
    /** The lines that could not be followed, with the reason. */
    final Map<Source, String> problems = new LinkedHashMap<>();
    /** The scripts that this one runs, as it names them. */
    final List<String> otherScripts = new ArrayList<>();
    /** The lines that add an adapter, by its name. A script can add it to several profiles, or in both branches. */
    final Map<String, Set<Integer>> adapterLines = new HashMap<>();
    final boolean script;
    final InputVariables variables = new InputVariables(this::definition,
            "the server's environment and the -D options of its start script");

    private final Step root = new Step();
    private final Set<String> groupProperties = new HashSet<>();

    WildFlyModel(boolean script) {
        this.script = script;
    }

    Entry put(List<String> address, Map<String, String> attributes, Source source) {
        Step step = root;
        for (String name : address) {
            step = step.below.computeIfAbsent(name, key -> new Step());
        }
        if (step.entry == null) {
            step.entry = new Entry(address, new LinkedHashMap<>(), source);
        }
        step.entry.attributes().putAll(attributes);
        return step.entry;
    }

    private Optional<Step> find(List<String> address) {
        Step step = root;
        for (int i = 0; i < address.size() && step != null; i++) {
            step = step.below.get(address.get(i));
        }
        return Optional.ofNullable(step);
    }

    void remove(List<String> address) {
        int last = address.size() - 1;
        find(address.subList(0, last)).ifPresent(parent -> parent.below.remove(address.get(last)));
    }

    static List<String> address(List<String> parent, String... more) {
        return Stream.concat(parent.stream(), Stream.of(more)).toList();
    }

    List<Entry> children(List<String> parent, String type) {
        return find(address(parent, type)).stream().flatMap(step -> step.below.values().stream())
                .map(step -> step.entry).filter(Objects::nonNull).toList();
    }

    Optional<Entry> entry(String... address) {
        return find(List.of(address)).map(step -> step.entry);
    }

    /** Returns an attribute that the migration must know, with the values of its expressions. */
    String attribute(String name, String... address) {
        return entry(address).map(entry -> variables.take(name, entry.get(name), entry.source())).orElse("");
    }

    Set<String> propertyNames() {
        return children(List.of(), PROPERTY).stream().map(Entry::name).collect(Collectors.toSet());
    }

    /** Notes a system property that only some servers of a domain have. No value of that name is then taken. */
    void groupProperty(String name, String owner, Source source) {
        groupProperties.add(name);
        problems.merge(source, "sets the system property " + name + " for " + owner + ", which is not read. Enter its "
                + "value in secrets.env",
                (earlier, later) -> earlier + ". It also " + later);
    }

    /** Takes the inside of <code>${name,other:default}</code>. */
    private InputVariables.Definition definition(String body) {
        if (body.startsWith("VAULT::")) {
            return InputVariables.Definition.secret("secret " + body, EnvironmentVariable.nameFor(body));
        } else if (body.matches("[A-Z]+::.*")) { // the rest is the encrypted value
            return InputVariables.Definition.secret("secret " + body, body.substring(0, body.indexOf(':')) + "_"
                    + Integer.toHexString(body.hashCode()).toUpperCase(Locale.ROOT));
        }
        String[] parts = body.split(":", 2);
        List<String> names = List.of(parts[0].split(",", -1));
        Optional<String> environment = names.stream().filter(name -> name.matches("env\\.[A-Za-z_]\\w*")).findFirst();
        String name = environment.map(one -> one.substring("env.".length()))
                .orElse(EnvironmentVariable.nameFor(names.get(0)));
        String own = names.size() == 1 && environment.isPresent() ? ""
                : "${" + parts[0] + (environment.isPresent() ? "" : ",env." + name) + "}";
        if (!Collections.disjoint(names, groupProperties)) {
            return new InputVariables.Definition(parts[0], name, "", "", false, own);
        }
        return names.stream().flatMap(one -> entry(PROPERTY, one).stream()).findFirst()
                .map(property -> new InputVariables.Definition(parts[0], name, property.get("value"),
                        "from " + property.source(), !names.get(0).startsWith("env."), own))
                .orElse(new InputVariables.Definition("env." + name, name, parts.length == 1 ? "" : parts[1],
                        parts.length == 1 ? "" : "its default", false, own));
    }
}
