// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a queue manager's listener, written {@code host(port)}. */
public record ConnectionName(String host, int port) {
    private static final Pattern FORM = Pattern.compile("\\s*([^\\s,()]+)\\s*(?:\\(\\s*(\\d{1,5})\\s*\\))?\\s*");
    private static final int DEFAULT_PORT = 1414;

    /**
     * Parses a comma-separated list.
     *
     * @throws IllegalArgumentException if an entry is malformed
     */
    public static List<ConnectionName> parseList(String list) {
        return Arrays.stream(list.split(",", -1)).map(entry -> parse(entry).orElseThrow(() ->
                new IllegalArgumentException("address " + entry.strip() + ": host(port) is allowed, port 1 to 65535")))
                .toList();
    }

    static boolean isList(String list) {
        return Arrays.stream(list.split(",", -1)).allMatch(entry -> parse(entry).isPresent());
    }

    private static Optional<ConnectionName> parse(String entry) {
        Matcher matcher = FORM.matcher(entry);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int port = matcher.group(2) == null ? DEFAULT_PORT : Integer.parseInt(matcher.group(2));
        return port < 1 || port > 65_535 ? Optional.empty() : Optional.of(new ConnectionName(matcher.group(1), port));
    }

    @Override
    public String toString() {
        return host + '(' + port + ')';
    }
}
