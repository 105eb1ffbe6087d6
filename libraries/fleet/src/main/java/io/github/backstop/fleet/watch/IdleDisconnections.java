// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Wait;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The ports that have at most lost their connection, with no message seen waiting or failing. This server must have
 * watched them since before their alerts began. Only one thread calls it.
 */
final class IdleDisconnections {
    private final Set<String> ports = new HashSet<>();

    /** @param shared whether the journal answers; without it, other servers' ports and alerts are not known */
    void sample(List<FleetPort> all, List<PortSignals> own, boolean shared, Set<Trouble.Key> reported) {
        Set<String> alerted = Trouble.Key.portsOf(reported);
        for (FleetPort port : all) {
            if (!shared || !isAtMostDisconnected(port)) {
                ports.remove(port.name());
            } else if (!alerted.contains(port.name())) {
                ports.add(port.name());
            }
        }
        // Only a server that runs a port sees its queue.
        ports.retainAll(own.stream().map(port -> port.view().name()).collect(Collectors.toSet()));
        for (PortSignals port : own) {
            if (port.input().filter(queue -> queue.depth() > 0).isPresent()) {
                ports.remove(port.view().name());
            }
        }
    }

    boolean contains(FleetPort port) {
        return ports.contains(port.name());
    }

    private static boolean isAtMostDisconnected(FleetPort port) {
        if (!port.stall().isEmpty() || port.figures().retrying() > 0) {
            return false;
        }
        return port.conditions().stream().allMatch(share -> isAtMostDisconnected(share.condition().status()));
    }

    private static boolean isAtMostDisconnected(PortStatus status) {
        return status.condition().isHealthy() || status.awaits(Wait.CONNECTION) || status.awaits(Wait.BROKER);
    }
}
