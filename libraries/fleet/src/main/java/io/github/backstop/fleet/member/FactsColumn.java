// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps named values in one column, encoded like a form, so that a further fact needs no further column. */
final class FactsColumn {

    private FactsColumn() { }

    /** The database adds up the servers whose texts are equal, hence the order. */
    static String write(SortedMap<String, String> facts) {
        return facts.entrySet().stream().filter(fact -> !fact.getValue().isEmpty())
                .map(fact -> fact.getKey() + "=" + URLEncoder.encode(fact.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
    }

    static Map<String, String> read(String text) {
        return Stream.of(text.split("&")).map(fact -> fact.split("=", 2)).filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    }
}
