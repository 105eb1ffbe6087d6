// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports or servers that showed a trouble. If they disappear, the trouble disappears too, but may not be cured.
 *
 * @param names   the ports that use the troubled queue, or the ids of the server's runs whose recovery had the trouble,
 *                or the {@link PausedServers}
 * @param servers how many servers ran the troubled port when the trouble was last seen
 */
record Witnesses(Set<String> names, int servers) {
    static final Witnesses NONE = ofServers(0);

    static Witnesses named(String name) {
        return new Witnesses(Set.of(name), 0);
    }

    static Witnesses ofServers(int count) {
        return new Witnesses(Set.of(), count);
    }

    Witnesses and(Witnesses later) {
        return new Witnesses(Stream.concat(names.stream(), later.names.stream()).collect(Collectors.toSet()),
                later.servers);
    }
}
