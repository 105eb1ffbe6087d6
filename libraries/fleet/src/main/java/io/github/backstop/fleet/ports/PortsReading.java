// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.time.Instant;
import java.util.List;

/**
 * All ports of this server, by name. Their settings and the counts that only metrics show may be left out.
 *
 * @param at when they were read; durations in them, such as the longest delivery, count up to this time
 */
public record PortsReading(List<PortSignals> ports, Instant at) {
    public List<PortView> views() {
        return ports.stream().map(PortSignals::view).toList();
    }
}
