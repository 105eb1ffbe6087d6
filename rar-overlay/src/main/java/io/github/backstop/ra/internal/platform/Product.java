// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.platform;

import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** A product whose private names Backstop uses. A server is recognised by a documented system property. */
enum Product {
    PAYARA("Payara or GlassFish", "com.sun.aas.instanceRoot"),
    WILDFLY("WildFly", "jboss.server.data.dir"),
    LIBERTY("Liberty", "server.output.dir"),
    ACTIVEMQ("ActiveMQ's adapter", "");

    private final String label;
    private final String property;

    Product(String label, String property) {
        this.label = label;
        this.property = property;
    }

    static Optional<Product> server(Properties system) {
        return Stream.of(PAYARA, WILDFLY, LIBERTY).filter(server -> system.getProperty(server.property) != null)
                .findFirst();
    }

    String label() {
        return label;
    }
}
