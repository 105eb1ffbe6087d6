// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetServer;
import io.github.backstop.fleet.member.ServerPort;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.WaitingGroup;
import io.github.backstop.fleet.ports.WaitingList;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.CauseLine;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * The messages that wait for a retry, on a port's page. Each server has its own clocks, so the page shows one server's.
 *
 * @param server  empty with a single server
 * @param problem why they cannot be listed; usually empty
 */
public record WaitingSection(Optional<FleetServer> server, WaitingList list, String problem) {

    /** Prefers the server that the user has chosen, then this one, then the one with the most. */
    static WaitingSection of(Visit visit, PortRow row, Fleet fleet, Servers servers, List<ServerPort> onServers) {
        Optional<FleetServer> server = onServers.stream()
                .filter(port -> port.server().answers() && port.figures().retrying() > 0)
                .max(Comparator.comparing((ServerPort port) -> port.server().id().equals(visit.get("server")))
                        .thenComparing(port -> port.server().name().equals(servers.self()))
                        .thenComparingLong(port -> port.figures().retrying()))
                .map(ServerPort::server);
        try {
            return new WaitingSection(server, server.isEmpty() && row.port().waiting().total() == 0 ? WaitingList.EMPTY
                    : fleet.portsOf(server.map(FleetServer::id), row.name())
                            .waiting(row.name(), visit.get("cause"), "", false), "");
        } catch (PortRefusedException | NoSuchElementException silent) {
            return new WaitingSection(server, WaitingList.EMPTY, silent.getMessage());
        }
    }

    /** Returns whether a column of causes would tell the listed messages apart. */
    public boolean causesDiffer() {
        return list.first().stream().map(message -> CauseLine.of(message.cause())).distinct().count() > 1;
    }

    public boolean lists(String messageId) {
        return list.counts().total() > 0 && list.first().stream().anyMatch(one -> one.messageId().equals(messageId));
    }

    /** Returns null with a single server, so that the buttons name none. */
    public String serverId() {
        return server.map(FleetServer::id).orElse(null);
    }

    /** Returns null if an action covers all servers. A mixed or unknown group holds other messages on each. */
    public String onlyServerOf(WaitingGroup group) {
        return group.mixed() || Cause.UNKNOWN.hasId(group.id()) ? serverId() : null;
    }
}
