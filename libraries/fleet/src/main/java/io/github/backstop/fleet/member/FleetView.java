// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.OtherPorts.StandIn;
import io.github.backstop.fleet.ports.PortView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The fleet at one moment.
 *
 * @param self    the name of the server that answers
 * @param servers by name
 * @param ports   those that a server runs, by name
 * @param missing those that should run and do not, by name
 * @param problem why only this server is shown; empty if the view is complete
 */
public record FleetView(String self, List<FleetServer> servers, List<FleetPort> ports, List<FleetPort> missing,
        String problem) {

    public List<FleetPort> allPorts() {
        return Stream.concat(missing.stream(), ports.stream()).toList();
    }

    /** Returns the number of servers whose ports it has. */
    public int answering() {
        return problem.isEmpty() ? (int) servers.stream().filter(FleetServer::answers).count() : 1;
    }

    /** @param own are preferred, because they need no call through the database */
    Map<String, StandIn> standIns(List<PortView> own) {
        List<String> here = own.stream().map(PortView::name).toList();
        Map<String, StandIn> standIns = new TreeMap<>();
        missing.stream().flatMap(port -> port.known().stream()).filter(port -> !port.queues().input().isEmpty())
                .forEach(port -> ports.stream().flatMap(running -> running.known().stream())
                        .filter(running -> running.queues().isOnQueueManagerOf(port.queues())).map(KnownPort::name)
                        .min(Comparator.comparing(name -> !here.contains(name))).ifPresent(name -> standIns
                                .put(port.name(), new StandIn(name, port.destination(), port.queues().input(),
                                        port.queues().backout()))));
        return standIns;
    }
}
