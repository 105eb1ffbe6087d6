// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.ra.config.PropertyPairs;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** A property that holds others, as {@code name=value; name=value}, because the object's form has no rows for them. */
public enum Packed {
    OTHER_PROPERTIES("otherProperties"),
    /** Of a destination that can be cast to IBM's classes. */
    OPTIONS("options");

    private static final Set<String> ROWS_OF_A_PORT = Set.of("listenerPort", "connectionFactoryLookup",
            "destinationLookup", "queueName", "description", "initialState", "maximumSessions", "maximumRetries",
            "maximumMessages", "profile", "keepOrder", "retryFor", "poisonExceptions", "outageExceptions");

    private final String property;

    Packed(String property) {
        this.property = property;
    }

    public Map<String, String> pack(Map<String, String> all) {
        Map<String, String> rows = new LinkedHashMap<>();
        StringJoiner pairs = new StringJoiner("; ");
        all.forEach((name, value) -> {
            if (name.equals(property) || (this == OPTIONS ? name.startsWith("base") : ROWS_OF_A_PORT.contains(name))) {
                rows.put(name, value);
            } else {
                pairs.add(name + "=" + value.replaceAll("[;\\\\]", "\\\\$0"));
            }
        });
        if (pairs.length() > 0) {
            rows.put(property, pairs.toString());
        }
        return rows;
    }

    /** A text that cannot be read stays whole, so that the comparison shows it. */
    public Map<String, String> unpack(Map<String, String> rows) {
        Map<String, String> all = new LinkedHashMap<>(rows);
        try {
            all.putAll(PropertyPairs.parse(rows.getOrDefault(property, "")));
            all.remove(property);
            return all;
        } catch (IllegalArgumentException unreadable) {
            return rows;
        }
    }
}
