// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.QueueReport;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.fleet.ports.OtherPorts.StandIn;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.QueueFigures;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueSession;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Reads the queue depths of the ports that nobody runs, through another port of the same queue manager. */
final class MissingQueues {
    /** Repeating a refused request often could lock the other port's account. */
    private static final Duration AFTER_REFUSAL = Duration.ofMinutes(5);

    private final Fleet fleet;
    private final PortDirectory ports;
    private final Map<String, Instant> refusedUntil = new HashMap<>();

    MissingQueues(Fleet fleet) {
        this.fleet = fleet;
        ports = new PortDirectory(fleet.mbeans());
    }

    void read(Instant now) {
        refusedUntil.values().removeIf(now::isAfter);
        Map<String, QueueReport> reports = new HashMap<>();
        fleet.standIns().forEach((port, standIn) -> {
            try {
                if (!refusedUntil.containsKey(port)) {
                    reports.put(port, report(standIn));
                }
            } catch (PortRefusedException | NoSuchElementException unreadable) {
                refusedUntil.put(port, now.plus(AFTER_REFUSAL)); // its figures are shown as unknown
            }
        });
        fleet.known().queuesAre(reports);
    }

    private QueueReport report(StandIn queues) {
        PortRoute route = ports.route(queues.port());
        try (QueueSession session = ports.open(route, 0)) {
            MessageCount waiting = MessageCount.of(session.depth(session.baseName(queues.input())));
            MessageCount backedOut = queues.backout().isEmpty() ? MessageCount.UNKNOWN
                    : MessageCount.of(session.depth(queues.backout()));
            List<QueueReport.Total> totals = queues.backout().isEmpty() ? List.of() : List.of(new QueueReport.Total(
                    session.describe(route).queueManager(), queues.backout(), false, backedOut.value()));
            return new QueueReport(new QueueFigures(waiting, backedOut, MessageCount.UNKNOWN, Optional.empty(), "", 0),
                    totals, List.of());
        }
    }
}
