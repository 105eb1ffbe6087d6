// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import java.util.Locale;
import java.util.Map;

/** Values as IBM's adapter reports them, and so as they stand in configurations exported from WebSphere. */
final class IbmValues {
    private static final Map<String, Map<String, String>> BY_PROPERTY = Map.of(
            "messageRetention", Map.of("YES", "true", "NO", "false"),
            "acknowledgeMode", Map.of("1", "Auto-acknowledge", "3", "Dups-ok-acknowledge"));

    private IbmValues() { }

    /** Returns the value in Backstop's spelling. */
    static String translate(String property, String value) {
        return BY_PROPERTY.getOrDefault(property, Map.of()).getOrDefault(value.strip().toUpperCase(Locale.ROOT), value);
    }
}
