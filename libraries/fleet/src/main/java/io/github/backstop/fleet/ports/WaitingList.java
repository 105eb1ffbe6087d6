// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages that wait for a retry on one server's port.
 *
 * @param first   those that will be moved first; the port limits their number
 * @param stopped whether the port is stopped, so that nothing is retried or moved
 * @param paused  whether an outage has stopped their clocks
 * @param groups  the largest first
 */
public record WaitingList(WaitingCounts counts, List<WaitingMessage> first, boolean stopped, boolean paused,
        List<WaitingGroup> groups) {

    public static final WaitingList EMPTY =
            new WaitingList(new WaitingCounts(Map.of()), List.of(), false, false, List.of());


    /** Returns whether the times of the moves mean anything. Otherwise they slide with the clock. */
    public boolean clocksRun() {
        return !stopped && !paused;
    }

    public Optional<WaitingGroup> group(String id) {
        return groups.stream().filter(group -> group.id().equals(id)).findFirst();
    }
}
