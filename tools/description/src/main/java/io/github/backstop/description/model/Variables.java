// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds <code>${NAME}</code> in a value. It stands for a value from {@code secrets.env} or the environment. */
public final class Variables {
    /** The regular expression of a variable's name. */
    public static final String NAME = "[A-Za-z_][A-Za-z0-9_]*";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(" + NAME + ")}");

    private Variables() { }

    /** Returns the names of the variables in a text. */
    public static List<String> in(String text) {
        return VARIABLE.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** Returns the variable's name if the text consists of nothing else. */
    public static Optional<String> whole(String text) {
        Matcher found = VARIABLE.matcher(text);
        return found.matches() ? Optional.of(found.group(1)) : Optional.empty();
    }

    /** @param value gives the text that replaces a variable, by its name */
    public static String replace(String text, UnaryOperator<String> value) {
        return VARIABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value.apply(found.group(1))));
    }

    /** Returns how a value refers to a variable. */
    public static String reference(String name) {
        return "${" + name + "}";
    }
}
