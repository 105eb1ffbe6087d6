// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.config;

import io.github.backstop.common.property.AllowedValues;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A property whose value lists exceptions: by class, by SQL state, or by the code of the database vendor. */
final class ClassNames {
    private static final Pattern NAME = Pattern.compile(
            "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+"
                    + "(\\.\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*+)++");

    private static final Pattern CODE = Pattern.compile("state:[0-9A-Z]{5}|code:-?[1-9]\\d{0,8}");

    static final AllowedValues<String> ALLOWED = new AllowedValues<>(
            text -> parse(text).stream().allMatch(NAME.asMatchPredicate().or(CODE.asMatchPredicate())),
            "class names with their packages, SQL states such as state:57011, or vendor codes such as code:-904, "
                    + "separated by commas or spaces");

    private ClassNames() { }

    static Set<String> parse(String text) {
        return Pattern.compile("[,\\s]+").splitAsStream(text).filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
