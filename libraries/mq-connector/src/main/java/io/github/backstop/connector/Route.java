// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** One way to reach a queue manager. */
sealed interface Route {
    /** The client picks the table's entry, so another attempt may reach another member of a weighted group. */
    int GROUP_ATTEMPTS = 8;

    /** Shared memory on this host. */
    record Bindings() implements Route { }

    /** A listener. */
    record Tcp(ConnectionName address) implements Route { }

    /** A client channel definition table. */
    record Table(URL url) implements Route { }

    /** Returns the routes to try, in order; {@code specific} says that only one particular queue manager will do. */
    static List<Route> of(ConnectionConfig config, boolean specific) {
        Optional<URL> table = config.channelTable();
        if (table.isPresent()) {
            boolean group = config.get(ConnectionProperties.QUEUE_MANAGER).startsWith("*");
            return Collections.nCopies(specific && group ? GROUP_ATTEMPTS : 1, new Table(table.get()));
        }
        List<Route> routes = new ArrayList<>();
        if (config.transport() != ConnectionConfig.Transport.CLIENT) {
            routes.add(new Bindings());
        }
        if (config.transport() != ConnectionConfig.Transport.BINDINGS) {
            config.addresses().forEach(address -> routes.add(new Tcp(address)));
        }
        return routes;
    }
}
