// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.settings;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A property whose value lists classes. */
final class ClassNames {
    private static final Pattern NAME = Pattern.compile(
            "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+"
                    + "(\\.\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+)++");

    static final AllowedValues<String> ALLOWED = new AllowedValues<>(
            text -> parse(text).stream().allMatch(NAME.asMatchPredicate()),
            "class names with their packages, separated by commas or spaces");

    private ClassNames() { }

    static Set<String> parse(String text) {
        return Pattern.compile("[,\\s]+").splitAsStream(text).filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
