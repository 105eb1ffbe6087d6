// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.FleetPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Names a port with the queue that it reads, even after the port was retired. Only one thread calls it. */
final class PortNames {
    private final Map<String, String> names = new HashMap<>();

    static String of(FleetPort port) {
        return port.name() + (port.destination().isEmpty() ? "" : " (reads " + port.destination() + ")");
    }

    String of(String port) {
        return names.getOrDefault(port, port);
    }

    void remember(List<FleetPort> ports) {
        ports.forEach(port -> names.put(port.name(), of(port)));
    }
}
