// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.console.text.Wording;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** A URL relative to the console's root. Blank parameters are left out. */
public record Link(String path, Map<String, List<String>> parameters) {

    public static Link to(String path) {
        return new Link(path, Map.of());
    }

    public static Link port(String name) {
        return to("port").with("name", name);
    }

    /** Returns another page with the same parameters. */
    public Link at(String otherPath) {
        return new Link(otherPath, parameters);
    }

    public Link with(String name, String value) {
        return with(name, List.of(value));
    }

    public Link with(String name, List<String> values) {
        Map<String, List<String>> changed = new LinkedHashMap<>(parameters);
        changed.put(name, values.stream().filter(value -> !value.isBlank()).toList());
        changed.remove(name, List.of());
        return new Link(path, changed);
    }

    public Link without(String name) {
        return with(name, List.of());
    }

    public String get(String name) {
        List<String> values = all(name);
        if (values.size() > 1) {
            throw new InvalidRequestException("%s is given more than once.", Wording.parameter(name));
        }
        return values.isEmpty() ? "" : values.get(0).strip();
    }

    public List<String> all(String name) {
        return parameters.getOrDefault(name, List.of());
    }

    public String href() {
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach((name, values) -> values.forEach(value -> query.add(encode(name) + '=' + encode(value))));
        return path + query;
    }

    /** Returns the way from this page to the root. It is relative, so it holds behind a proxy. */
    public String root() {
        return path.equals("./") ? "" : "../".repeat((int) path.chars().filter(letter -> letter == '/').count());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Returns empty if the parameter is not given. */
    public Optional<Instant> time(String name) {
        try {
            return get(name).isEmpty() ? Optional.empty() : Optional.of(Instant.parse(get(name)));
        } catch (DateTimeParseException invalid) {
            throw new InvalidRequestException("%s must be a time such as 2026-01-31T08:00:00Z.",
                    Wording.parameter(name));
        }
    }
}
