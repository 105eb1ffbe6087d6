// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An env-entry may hold an application's own template, so there <code>$${</code> is the text <code>${</code>. */
public final class EntryValues {
    private static final String START = "${";
    private static final String ESCAPED = "$${";

    private EntryValues() { }

    /** Returns the value that stands for this text, and has no variable. */
    public static String of(String text) {
        return text.replace(START, ESCAPED);
    }

    /** Returns what {@link Variables} may search. */
    public static String withoutEscapes(String value) {
        return value.replace(ESCAPED, " ");
    }

    /** @param variables gives the text that replaces a variable, by its name */
    public static String text(String value, UnaryOperator<String> variables) {
        return Stream.of(value.split(Pattern.quote(ESCAPED), -1)).map(part -> Variables.replace(part, variables))
                .collect(Collectors.joining(START));
    }
}
