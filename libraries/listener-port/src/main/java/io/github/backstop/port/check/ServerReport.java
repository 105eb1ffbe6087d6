// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What one reading of a server's set-up has shown. */
public record ServerReport(Optional<NodeId> nodeId, List<Finding> findings) {
    /** The adapter and the console share no class, so it crosses JMX as strings. The first row is the node id's. */
    public String[][] toRows() {
        List<String[]> rows = new ArrayList<>();
        rows.add(nodeId.map(NodeId::toRow).orElse(new String[0]));
        findings.forEach(finding -> rows.add(finding.toRow()));
        return rows.toArray(String[][]::new);
    }

    public static ServerReport ofRows(String[][] rows) {
        Optional<NodeId> nodeId = rows[0].length == 0 ? Optional.empty() : Optional.of(NodeId.ofRow(rows[0]));
        return new ServerReport(nodeId, Arrays.stream(rows).skip(1).map(Finding::ofRow).toList());
    }
}
