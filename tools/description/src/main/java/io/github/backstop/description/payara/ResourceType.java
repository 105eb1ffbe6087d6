// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

/** The element of a resource in domain.xml, and the attribute that has its name. */
enum ResourceType {
    ADAPTER_CONFIG("resource-adapter-config", "resource-adapter-name"),
    CONNECTOR_POOL("connector-connection-pool", "name"),
    CONNECTOR_RESOURCE("connector-resource", "jndi-name"),
    ADMIN_OBJECT("admin-object-resource", "jndi-name"),
    JDBC_POOL("jdbc-connection-pool", "name"),
    JDBC_RESOURCE("jdbc-resource", "jndi-name"),
    CUSTOM_RESOURCE("custom-resource", "jndi-name");

    final String element;
    final String key;

    ResourceType(String element, String key) {
        this.element = element;
        this.key = key;
    }

    String command(String verb) {
        return verb + "-" + (this == ADMIN_OBJECT ? "admin-object" : element);
    }
}
