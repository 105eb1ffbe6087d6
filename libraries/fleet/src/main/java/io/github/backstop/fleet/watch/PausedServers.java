// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.Doubt;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.PortFigures;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers on which a port has paused for failed deliveries during its alert. Another server commits their retries
 * and empties the queue, so neither says anything about them. The alert stores them, which outlasts their restarts.
 *
 * @param self     the name of the server that asks
 * @param recorded of the port's paused alert, or of a wait that has not been reported
 */
record PausedServers(FleetPort port, String self, Witnesses recorded) {
    /** Keeps a server's name apart from the marks, which are stored in the same column. */
    private static final String PREFIX = "server ";

    /** Returns those that are paused now. */
    Witnesses witnesses() {
        return new Witnesses(with(Set.of(Doubt.PAUSED)).map(name -> PREFIX + name).collect(Collectors.toSet()),
                port.servers());
    }

    /** Returns those whose commit the alert waits for. */
    List<String> awaited() {
        return recordedWith(Set.of(Doubt.OPEN));
    }

    /** Returns those that are not known to have committed since. */
    List<String> unproven() {
        return recordedWith(Set.of(Doubt.OPEN, Doubt.LAPSED));
    }

    /**
     * Returns whether one of them has not committed since, while another server has. A move shows that the port
     * waited for poison, which says nothing about a server.
     *
     * @param again whether the port is held up again, which must then be a pause of that server
     * @param first the port's counters at the first wait; another server has until the next wait to add a commit
     */
    boolean failAlone(boolean again, PortFigures first) {
        boolean anotherCommits = with(Set.of(Doubt.PAUSED, Doubt.OPEN, Doubt.LAPSED)).count() < port.servers()
                && (!again || port.figures().committed() > first.committed());
        Set<Doubt> doubts = again ? Set.of(Doubt.PAUSED) : Set.of(Doubt.PAUSED, Doubt.OPEN);
        return anotherCommits && port.figures().moved() == first.moved() && !recordedWith(doubts).isEmpty();
    }

    private List<String> recordedWith(Set<Doubt> doubts) {
        if (port.servers() < 2 && recorded.servers() < 2) {
            return List.of();
        }
        return with(doubts).filter(name -> recorded.names().contains(PREFIX + name)).sorted().toList();
    }

    private Stream<String> with(Set<Doubt> doubts) {
        return port.doubts().entrySet().stream().filter(server -> doubts.contains(server.getValue()))
                .map(server -> server.getKey().isEmpty() ? self : server.getKey());
    }
}
