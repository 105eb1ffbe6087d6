// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** The application server that this JVM runs. */
public final class ServerInstance {
    private ServerInstance() { }

    /** Returns Payara's, WildFly's or Liberty's name of the instance; empty on other servers. */
    public static Optional<String> name(Properties system) {
        return Stream.of("com.sun.aas.instanceName", "jboss.node.name", "wlp.server.name").map(system::getProperty)
                .filter(Objects::nonNull).findFirst();
    }
}
