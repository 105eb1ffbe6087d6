// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static io.github.backstop.ra.config.AdapterProperties.CONNECTION_NAME_LIST;
import static io.github.backstop.ra.config.AdapterProperties.HOST_NAME;
import static io.github.backstop.ra.config.AdapterProperties.PORT;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.ra.config.ConnectionSettings.Address;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Refuses a bean's or factory's own hostName or port that loses to the adapter's connectionNameList, because it would
 * reach the adapter's queue manager. Letting them win would instead move a bean whose hostName is only left over.
 */
public final class IgnoredAddress {
    private IgnoredAddress() { }

    /** @param adapter the values that the connection inherits */
    public static void refuse(ConnectionSettings connection, Map<String, String> adapter) {
        String list = connection.connectionNameList();
        if (list.isBlank() || !list.equals(adapter.getOrDefault(CONNECTION_NAME_LIST.name(), "").strip())) {
            return;
        }
        refuseUnless(one -> one.host().equalsIgnoreCase(connection.hostName()), HOST_NAME, connection, adapter);
        refuseUnless(one -> one.port() == connection.port(), PORT, connection, adapter);
    }

    private static void refuseUnless(Predicate<Address> listed, PropertyDefinition<?> property,
            ConnectionSettings connection, Map<String, String> adapter) {
        String value = connection.properties().get(property.name());
        // descriptors often spell out a default
        boolean isOwn = !value.equals(property.defaultValue().toString())
                && !value.equals(adapter.getOrDefault(property.name(), "").strip());
        if (isOwn && connection.addresses().stream().noneMatch(listed)) {
            throw InvalidPropertyException.because(property.name(), value, "the adapter's connectionNameList "
                    + connection.address() + " overrides it; remove it, or give the address as connectionNameList");
        }
    }
}
