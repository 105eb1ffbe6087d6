// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Java decodes arguments and variables by the locale, and silently replaces the bytes that do not fit it. */
final class DecodedInput {
    private static final String REPLACEMENT = "\ufffd";
    private static final Pattern CREDENTIAL = Pattern.compile("(?:MQ|BACKSTOP)_(?:\\w+_)?(?:USER|PASSWORD)(?:_FILE)?");

    private DecodedInput() {
    }

    /** Returns why the input cannot be used. It names the place and not the text, which may be a password. */
    static Optional<String> damage(String[] arguments, Map<String, String> environment) {
        Stream<String> damagedArguments = IntStream.range(0, arguments.length)
                .filter(index -> arguments[index].contains(REPLACEMENT)).mapToObj(index -> "argument " + (index + 1));
        Stream<String> damagedVariables = environment.keySet().stream().filter(CREDENTIAL.asMatchPredicate())
                .filter(name -> environment.get(name).contains(REPLACEMENT));
        return Stream.concat(damagedArguments, damagedVariables).findFirst()
                .map(place -> place + " is not valid text in the locale's character set, "
                        + System.getProperty("native.encoding")
                        + "; write it in UTF-8, and set a UTF-8 locale such as LC_ALL=C.UTF-8");
    }
}
