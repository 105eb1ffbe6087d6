// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.platform.ServerSetup;
import io.github.backstop.port.explain.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The name by which a server's recovery knows its own transaction branches.
 *
 * @param remedy how this server gets another
 */
public record NodeId(String id, Remedy remedy) {

    /** Returns empty if the server has no such setting. */
    public static Optional<NodeId> of(ServerSetup setup, Properties system) {
        return Optional.of(setup.nodeId()).filter(id -> !id.isEmpty())
                .map(id -> new NodeId(id, new ServerCommands(setup).setNodeId(system)));
    }

    public String[] toRow() {
        return Stream.concat(Stream.of(id), remedy.toRow().stream()).toArray(String[]::new);
    }

    public static NodeId ofRow(String[] row) {
        return new NodeId(row[0], Remedy.ofRow(List.of(row).subList(1, row.length)));
    }
}
