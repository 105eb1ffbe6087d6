// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.XmlElement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The WebSphere variables that one server sees. They apply to resources of every scope. */
final class Variables {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\{([^}$]+)}|\\$\\(([^)$]+)\\)");
    private static final int DEEPEST = 100;
    private static final int LONGEST = 32_768;

    private final Map<String, String> values = new HashMap<>();
    private final Map<String, Optional<String>> expanded = new HashMap<>();

    /** What is added later wins. */
    void add(XmlElement file) {
        file.descendants("entries").forEach(entry -> values.put(entry.get("symbolicName"), entry.get("value")));
    }

    /** A text with an undefined, circular or oversized variable keeps its <code>${NAME}</code> for the report. */
    String resolve(String text) {
        return expand(text, 0).orElseGet(() -> text.replaceAll("\\$\\(([^)$]+)\\)", "\\${$1}"));
    }

    Map<String, String> resolve(Map<String, String> attributes) {
        Map<String, String> resolved = new LinkedHashMap<>();
        attributes.forEach((name, value) -> resolved.put(name, resolve(value)));
        return resolved;
    }

    private Optional<String> expand(String text, int depth) {
        if (text.indexOf('$') < 0) {
            return Optional.of(text);
        }
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        while (reference.find()) {
            String name = reference.group(1) == null ? reference.group(2) : reference.group(1);
            Optional<String> value = name == null ? Optional.of("$") : valueOf(name, depth);
            if (value.isEmpty() || result.length() + value.get().length() > LONGEST) {
                return Optional.empty();
            }
            reference.appendReplacement(result, Matcher.quoteReplacement(value.get()));
        }
        return Optional.of(reference.appendTail(result).toString());
    }

    private Optional<String> valueOf(String name, int depth) {
        if (!values.containsKey(name) || depth > DEEPEST) {
            return Optional.empty();
        }
        if (!expanded.containsKey(name)) {
            expanded.put(name, Optional.empty()); // what a circular reference finds
            expanded.put(name, expand(values.get(name), depth + 1));
        }
        return expanded.get(name);
    }
}
