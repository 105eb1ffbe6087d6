// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static io.github.backstop.ra.config.AdapterProperties.OTHER_PROPERTIES;
import static io.github.backstop.ra.config.AdapterProperties.PORT_QUEUE_NAME;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyTable;
import io.github.backstop.common.property.Spelling;
import io.github.backstop.port.config.PortProperties;
import java.util.HashMap;
import java.util.Map;

/** The rows of {@code BackstopListenerPort}: WebSphere's eight fields, and what the guide names. */
final class PortFormProperties {
    /** What is read when a bean is activated. */
    static final PropertyTable BINDING = AdapterProperties.PORT_BINDING
            .and(PropertyTable.of(AdapterProperties.QUEUE_NAME));

    static final PropertyTable TABLE = AdapterProperties.PORT_BINDING.and(PropertyTable.of(PORT_QUEUE_NAME,
            PortProperties.DESCRIPTION, PortProperties.INITIAL_STATE, PortProperties.MAXIMUM_SESSIONS,
            PortProperties.MAXIMUM_RETRIES, PortProperties.MAXIMUM_MESSAGES, PortProperties.PROFILE,
            PortProperties.KEEP_ORDER, PortProperties.RETRY_FOR, PortProperties.POISON_EXCEPTIONS,
            PortProperties.OUTAGE_EXCEPTIONS, OTHER_PROPERTIES));

    private PortFormProperties() { }

    /**
     * Returns the values of either kind of port object that are read at each start. Any of them may be in
     * {@code otherProperties}, and wins there, so a stored form still opens after a property has got a row.
     *
     * @throws InvalidPropertyException if {@code otherProperties} cannot be read, or has a name that it may not have
     */
    static Map<String, String> settings(Map<String, String> administered) {
        Map<String, String> settings = new HashMap<>(administered);
        BINDING.names().forEach(settings::remove);
        String others = settings.remove(OTHER_PROPERTIES.name());
        if (others != null) {
            Map<String, String> pairs = PropertyPairs.parse(OTHER_PROPERTIES.parse(others));
            pairs.keySet().forEach(PortFormProperties::checkOther);
            settings.putAll(pairs);
        }
        return settings;
    }

    private static void checkOther(String name) {
        if (!name.matches("[\\w.-]+")) { // it holds a value, because a separator is wrong
            throw new InvalidPropertyException(OTHER_PROPERTIES.name(), "...", PropertyPairs.ALLOWED.text());
        }
        if (BINDING.find(name).isPresent()) {
            throw refused(name, "set " + name + " as a property of its own");
        }
        if (PortProperties.TABLE.find(name).isEmpty()) {
            throw refused(name, name + " is no property of a listener port"
                    + Spelling.hint(name, PortProperties.TABLE.names()));
        }
    }

    /** Leaves the value out, which may be a misplaced password. */
    private static InvalidPropertyException refused(String name, String reason) {
        return InvalidPropertyException.because(OTHER_PROPERTIES.name(), name + "=...", reason);
    }
}
