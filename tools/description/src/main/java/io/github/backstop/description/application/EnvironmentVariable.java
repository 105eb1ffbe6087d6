// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value that the new server takes from its environment. Readers spell it <code>${NAME}</code> or
 * <code>${NAME:default}</code>.
 */
public record EnvironmentVariable(String name, String defaultValue) {
    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{([A-Za-z_]\\w*)(?::([^${}]*))?}");

    /** Returns the variable if the value consists of nothing else. */
    public static Optional<EnvironmentVariable> of(String value) {
        Matcher expression = EXPRESSION.matcher(value);
        return expression.matches() ? Optional.of(new EnvironmentVariable(expression.group(1),
                Objects.requireNonNullElse(expression.group(2), ""))) : Optional.empty();
    }

    /** Returns a name that every shell accepts. */
    public static String nameFor(String text) {
        return text.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_").replaceFirst("^\\d", "_$0");
    }

    public String expression() {
        return "${" + name + (defaultValue.isEmpty() ? "" : ":" + defaultValue) + "}";
    }
}
