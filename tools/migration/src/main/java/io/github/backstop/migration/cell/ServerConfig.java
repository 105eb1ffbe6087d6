// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.archive.Source;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * One application server of the cell.
 *
 * @param cluster  blank: it is a member of none
 * @param ports    in the order of its server.xml
 * @param services properties of its message listener service, by name; attributes of V6 under the names of the
 *                 properties that they replace
 * @param queues   of a V5 embedded JMS server in this process; empty: there is none
 * @param infrastructure whether it is a deployment manager, node agent, web server or proxy
 */
public record ServerConfig(String node, String name, String cluster, List<ListenerPortConfig> ports,
                           Map<String, String> services, List<String> queues, Source source, boolean infrastructure) {

    /** An application server. */
    public ServerConfig(String node, String name, String cluster, List<ListenerPortConfig> ports,
                        Map<String, String> services, List<String> queues, Source source) {
        this(node, name, cluster, ports, services, queues, source, false);
    }

    /** An application whose targets are unknown may run anywhere. */
    boolean isAmong(List<String> targets) {
        return targets.isEmpty() || targets.contains(path()) || targets.contains(cluster);
    }

    /** Returns its own directory within the output of a migration. */
    public Path directoryIn(Path output) {
        return output.resolve(path().replace('/', '.'));
    }

    /** {@code node1/server1}; the name alone if the input is not a cell. */
    public String path() {
        return node.isEmpty() ? name : node + "/" + name;
    }
}
