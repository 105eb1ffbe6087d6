// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.ra.support.AdapterMessage;
import java.util.List;

/** Logs the properties that are accepted for compatibility with IBM's adapter but have no effect. */
public final class UnusedSettings {
    private static final PropertyTable UNUSED = IbmProperties.ACTIVATION.and(IbmProperties.ADAPTER);
    private static final List<String> FROM_TABLE = List.of("headerCompression", "messageCompression", "localAddress");

    private UnusedSettings() { }

    /** Logs one line, starting with the subject, for each such property that the bean sets. */
    public static void log(String subject, ConnectionBean bean) {
        UNUSED.forEach(property -> log(subject, bean, property.name(), property.interaction()));
        if (bean.get(AdapterProperties.CCDT_URL) != null) {
            FROM_TABLE.forEach(name -> log(subject, bean, name, "Why: the channel table of ccdtURL sets it."));
        }
    }

    /** Logs one property, if the bean sets it. */
    public static void log(String subject, ConnectionBean bean, String name, String reason) {
        String value = bean.read(name);
        if (value != null) {
            AdapterMessage.NO_EFFECT.log(subject, name, value, reason);
        }
    }
}
