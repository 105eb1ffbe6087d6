// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.BeanCell.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Judges each cell of the table by the same rules, and collects what is wrong. */
final class BeanLedger {

    /** The last is Payara's answer to setRollbackOnly in a bean that has lost its transaction. */
    private static final List<String> UNKNOWN = List.of("no exception left the bean", "marked for rollback",
            "java.lang.IllegalStateException");

    private final ClientQueues queues;
    private final ServerPorts ports;
    private final ServerProcess server;
    private final List<String> violations = new ArrayList<>();

    BeanLedger(ClientQueues queues, ServerPorts ports, ServerProcess server) {
        this.queues = queues;
        this.ports = ports;
        this.server = server;
    }

    void judgeDuringOutage(BeanCell cell) {
        String condition = ports.port(cell.name()).text("Condition");
        require(cell, Set.of("FAILING", "PAUSED").contains(condition), "condition in the outage", condition);
        judgeCause(cell);
    }

    /** @param allRows of every cell */
    void judgeAtEnd(BeanCell cell, List<String> allRows) {
        ServerPort port = ports.port(cell.name());
        List<String> rows = allRows.stream().filter(row -> row.startsWith(cell.name() + " ")).sorted().toList();
        require(cell, rows.equals(cell.good().stream().sorted().toList()), "rows", rows);
        List<String> moved = queues.texts(cell.backoutQueue());
        require(cell, moved.equals(cell.bad()), "moved", moved);
        require(cell, queues.depth(cell.name()) == 0, "waiting or locked", queues.depth(cell.name()));
        require(cell, port.number("Committed") == cell.good().size(), "commits", port.number("Committed"));
        require(cell, port.text("Condition").equals("STARTED"), "condition", port.text("Condition"));
        if (cell.fault() != Fault.OUTAGE) {
            judgeCause(cell);
            long failures = port.number("RolledBack");
            // a batch that failed in the bean, and not at its commit, counts too
            boolean once = failures == 1 || (cell.batches() && failures == 2);
            if (cell.movesAtOnce() && !once) {
                require(cell, false, "failures", failures + " " + logOf(cell));
            }
        }
    }

    /** Tells whether the bad message came again, or a good one failed. */
    private List<String> logOf(BeanCell cell) {
        return server.output().lines().filter(line -> line.contains("BSTP") && line.contains(" " + cell.name()))
                .map(line -> line.substring(line.indexOf("BSTP"))).toList();
    }

    private void judgeCause(BeanCell cell) {
        ServerPort port = ports.port(cell.name());
        String cause = port.text("LastFailure");
        boolean right = cell.hidesCause() ? UNKNOWN.stream().anyMatch(cause::startsWith)
                : cause.contains(cell.fault().cause) && !cause.startsWith("jakarta.");
        require(cell, right, "cause", cause);
    }

    void require(BeanCell cell, boolean holds, String what, Object seen) {
        if (!holds) {
            violations.add(cell.name() + ", " + what + ": " + String.valueOf(seen).replace('\n', ' '));
        }
    }

    List<String> violations() {
        return violations.stream().sorted().toList();
    }
}
