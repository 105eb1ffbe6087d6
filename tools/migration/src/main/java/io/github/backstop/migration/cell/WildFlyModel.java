// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.internal.EnvironmentVariable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The part of WildFly's management model that a file defines: attributes by address. */
final class WildFlyModel {
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([^${}:]+)(?::([^${}]*))?}");
    private static final int DEEPEST = 20;
    private static final int LONGEST = 32_768;

    /** A resource of the model. Its address alternates between types and names. */
    record Entry(List<String> address, Map<String, String> attributes, Source source) {
        String name() {
            return address.get(address.size() - 1);
        }

        String get(String attribute) {
            return attributes.getOrDefault(attribute, "");
        }
    }

    /** What the file has besides, by where it first occurs. */
    final Map<String, Source> others = new LinkedHashMap<>();
    final Set<String> otherJndiNames = new HashSet<>();
    /** The lines that could not be followed, with the reason. */
    final Map<Source, String> problems = new LinkedHashMap<>();
    private final Map<List<String>, Entry> entries = new LinkedHashMap<>();
    private final Map<List<String>, List<Entry>> byParent = new HashMap<>();
    private final Map<String, String> resolved = new HashMap<>();

    Entry put(List<String> address, Map<String, String> attributes, Source source) {
        Entry entry = entries.computeIfAbsent(address, key -> {
            Entry added = new Entry(key, new LinkedHashMap<>(), source);
            byParent.computeIfAbsent(List.copyOf(key.subList(0, key.size() - 1)), parent -> new ArrayList<>())
                    .add(added);
            return added;
        });
        entry.attributes().putAll(attributes);
        return entry;
    }

    void remove(List<String> address) {
        Predicate<List<String>> below = other -> Collections.indexOfSubList(other, address) == 0;
        entries.keySet().removeIf(below);
        byParent.values().forEach(children -> children.removeIf(child -> below.test(child.address())));
    }

    static List<String> address(List<String> parent, String... more) {
        return Stream.concat(parent.stream(), Stream.of(more)).toList();
    }

    List<Entry> children(List<String> parent, String type) {
        return byParent.getOrDefault(address(parent, type), List.of());
    }

    String attribute(String name, String... address) {
        Entry entry = entries.get(List.of(address));
        return entry == null ? "" : resolve(entry.get(name));
    }

    /** Expands system properties. One that the file does not set stays, as {@link EnvironmentVariable}. */
    String resolve(String text) {
        return resolve(text, 0);
    }

    private String resolve(String text, int depth) {
        String result = EXPRESSION.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found, depth)));
        return result.length() > LONGEST ? text : result;
    }

    private String value(MatchResult expression, int depth) {
        List<String> names = List.of(expression.group(1).split(",", -1));
        for (String name : names) {
            Entry property = entries.get(List.of("system-property", name));
            if (property != null && depth <= DEEPEST) {
                if (resolved.putIfAbsent(name, expression.group()) == null) { // what a circular reference finds
                    resolved.put(name, resolve(property.get("value"), depth + 1));
                }
                return resolved.get(name);
            }
        }
        String variable = names.stream().filter(name -> name.matches("env\\.[A-Za-z_]\\w*")).findFirst()
                .map(name -> name.substring("env.".length())).orElse(EnvironmentVariable.nameFor(names.get(0)));
        return new EnvironmentVariable(variable, Objects.requireNonNullElse(expression.group(2), "")).expression();
    }
}
