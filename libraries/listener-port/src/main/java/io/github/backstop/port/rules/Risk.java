// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.PortMode;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a port that starts cannot promise in an outage. The log at its start and every tool warn of the same. */
public enum Risk {

    OUTAGE_MOVES_ALL,
    PARTIAL_OUTAGE_MOVES,
    PUT_BACKS_REORDER,
    ONLY_KNOWN_CAUSES_PAUSE,
    WAITS_WITH_PUT_BACKS,
    STOPS_BEFORE_RETRY_FOR;

    public static Set<Risk> of(PortMode mode) {
        PortSettings settings = mode.settings();
        int threshold = mode.threshold();
        boolean moves = threshold > 0 && threshold < mode.retries().deliveriesBeforeStop().orElse(Long.MAX_VALUE);
        Map<Risk, Boolean> possible = switch (mode.kind()) {
            case FLOW, ORDERED -> Map.of(WAITS_WITH_PUT_BACKS, mode.putsBack(),
                    STOPS_BEFORE_RETRY_FOR, !failureLimits(settings).isEmpty());
            case COUNTED_WITH_OUTAGES -> Map.of(PARTIAL_OUTAGE_MOVES, moves,
                    ONLY_KNOWN_CAUSES_PAUSE, !mode.triesOtherMessages(),
                    PUT_BACKS_REORDER, mode.putsBack() && settings.maximumSessions() == 1);
            case COUNTED -> Map.of(OUTAGE_MOVES_ALL, moves && settings.maxSequentialDeliveryFailures() < 0);
        };
        return possible.keySet().stream().filter(possible::get).collect(Collectors.toSet());
    }

    /** Returns the names of the settings by which failures can stop the port, joined by "and". */
    public static String failureLimits(PortSettings settings) {
        return Stream.of(settings.maximumRetries() < 0 ? "" : "maximumRetries",
                        settings.maxSequentialDeliveryFailures() < 0 ? "" : "maxSequentialDeliveryFailures")
                .filter(name -> !name.isEmpty()).collect(Collectors.joining(" and "));
    }
}
