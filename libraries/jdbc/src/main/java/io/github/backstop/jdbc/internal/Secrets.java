// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The passwords among a data source's settings. Drivers quote a URL or a value that they reject. */
final class Secrets {
    private static final String NAME = "(?i)(?:password|pwd|secret|token|apikey)\\w*";
    private static final Pattern PROPERTY = Pattern.compile(NAME);
    /** A parameter, with or without braces; Oracle's user/password@; and a URI's user:password@. */
    private static final List<Pattern> EMBEDDED = Stream.of(NAME + "\\s*=\\s*\\{([^}]+)", NAME + "\\s*=\\s*([^;&]+)",
            "^jdbc:\\w+:\\w+:[^/@]+/\"?(.+?)\"?@[^@]*$", "//[^/:@]+:([^/?;]+)@").map(Pattern::compile).toList();

    private final List<String> values = new ArrayList<>();

    Secrets(Map<String, String> properties, String password) {
        values.add(Objects.requireNonNullElse(password, ""));
        properties.forEach((name, value) -> {
            if (PROPERTY.matcher(name).find()) {
                values.add(value);
            }
            EMBEDDED.forEach(pattern -> pattern.matcher(value).results().forEach(found -> values.add(found.group(1))));
        });
        values.removeIf(String::isEmpty);
        String url = properties.getOrDefault("url", "");
        if (values.stream().anyMatch(url::contains)) {
            // all of it, because drivers differ on where a value ends
            values.add(url);
        }
        values.sort(Comparator.comparingInt(String::length).reversed());
    }

    String hide(String text) {
        String hidden = text;
        for (String secret : values) {
            hidden = hidden.replace(secret, "***");
        }
        return hidden;
    }

    /** Returns the driver's own exception where that is safe, because servers and ports judge it by its class. */
    SQLException hide(Exception failure) {
        SQLException sql = failure instanceof SQLException own ? own : new SQLException(failure);
        StringWriter trace = new StringWriter();
        sql.forEach(chained -> chained.printStackTrace(new PrintWriter(trace)));
        String messages = trace.toString().replaceAll("(?m)^\\s+(at|\\.\\.\\.) .*$", "");
        return hide(messages).equals(messages) ? sql
                : new SQLException(hide(failure.toString()), sql.getSQLState(), sql.getErrorCode());
    }
}
