// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static io.github.backstop.connector.ConnectionProperties.TRANSPORT_TYPE;
import static io.github.backstop.ra.config.AdapterProperties.CCDT_URL;
import static io.github.backstop.ra.config.AdapterProperties.CONNECTION_NAME_LIST;
import static io.github.backstop.ra.config.AdapterProperties.HOST_NAME;
import static io.github.backstop.ra.config.AdapterProperties.PORT;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import java.util.List;
import java.util.Map;

/**
 * Refuses a bean's or factory's own address that loses to the adapter's connectionNameList or ccdtURL, because it would
 * reach the adapter's queue manager. Letting it win would instead move a bean whose hostName is only left over.
 */
public final class IgnoredAddress {
    private final Map<String, String> inForce;
    private final Map<String, String> adapter;

    private IgnoredAddress(Map<String, String> inForce, Map<String, String> adapter) {
        this.inForce = inForce;
        this.adapter = adapter;
    }

    /** @param adapter the values that the connection inherits */
    public static void refuse(ConnectionSettings connection, Map<String, String> adapter) {
        if ("BINDINGS".equalsIgnoreCase(connection.options().get(TRANSPORT_TYPE.name()))) {
            return; // it uses no address, not the adapter's either
        }
        IgnoredAddress values = new IgnoredAddress(connection.properties(), adapter);
        if (connection.ccdtUrl().isBlank()) {
            values.refuseBesideList(connection);
        } else {
            values.refuseBesideTable();
        }
    }

    private void refuseBesideList(ConnectionSettings connection) {
        if (connection.connectionNameList().isBlank() || !isAdapters(CONNECTION_NAME_LIST)) {
            return;
        }
        String reason = "the adapter's connectionNameList " + connection.address()
                + " overrides it. Remove it, or give the address as connectionNameList";
        if (connection.addresses().stream().noneMatch(one -> one.host().equalsIgnoreCase(connection.hostName()))) {
            refuseOwn(HOST_NAME, reason);
        }
        if (connection.addresses().stream().noneMatch(one -> one.port() == connection.port())) {
            refuseOwn(PORT, reason);
        }
    }

    /** No value passes for being listed: a table can be binary or remote, and can change at any time. */
    private void refuseBesideTable() {
        if (isAdapters(CCDT_URL)) {
            List.of(HOST_NAME, PORT, CONNECTION_NAME_LIST).forEach(property -> refuseOwn(property, "the adapter's "
                    + "ccdtURL overrides it. Remove it, or move ccdtURL to the beans and factories that use it"));
        }
    }

    private void refuseOwn(PropertyDefinition<?> property, String reason) {
        String value = inForce.get(property.name());
        // descriptors often spell out a default
        if (!value.equals(property.defaultValue().toString()) && !isAdapters(property)) {
            throw InvalidPropertyException.because(property.name(), value, reason);
        }
    }

    private boolean isAdapters(PropertyDefinition<?> property) {
        return inForce.get(property.name()).equals(adapter.getOrDefault(property.name(), "").strip());
    }
}
