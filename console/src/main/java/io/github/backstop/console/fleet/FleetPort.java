// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.fleet;

import io.github.backstop.console.ports.PortView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A port on all servers that answer.
 *
 * @param conditions the worst first
 */
public record FleetPort(String name, String application, String destination, int servers, List<Share> conditions,
        PortFigures figures, Optional<FleetStop> stoppedEverywhere) {

    /** How many servers have the port in one condition. */
    public record Share(PortCondition condition, int servers) {
    }

    /** Returns a port that only this server has. */
    public static FleetPort alone(PortView port) {
        return of(List.of(PortReport.of(port)), Optional.empty());
    }

    static FleetPort of(List<PortReport> reports, Optional<FleetStop> stop) {
        Map<PortCondition, Integer> counts = reports.stream()
                .collect(Collectors.toMap(PortReport::condition, PortReport::servers, Integer::sum));
        PortReport first = reports.get(0);
        return new FleetPort(first.port(), first.application(), first.destination(),
                reports.stream().mapToInt(PortReport::servers).sum(),
                counts.keySet().stream().sorted(PortCondition.WORST_FIRST)
                        .map(condition -> new Share(condition, counts.get(condition))).toList(),
                reports.stream().map(PortReport::figures).reduce(PortFigures.NONE, PortFigures::plus), stop);
    }

    public Share worst() {
        return conditions.get(0);
    }

    public int started() {
        return count(condition -> condition.state().equals("STARTED"));
    }

    private int count(Predicate<PortCondition> test) {
        return conditions.stream().filter(share -> test.test(share.condition())).mapToInt(Share::servers).sum();
    }

    /** A start also lifts a stop that would hold for later servers. */
    public boolean mayStart() {
        return stoppedEverywhere.isPresent() || count(PortCondition::mayStart) > 0;
    }

    /** A stop makes sense even where every server has stopped, because it holds for later ones. */
    public boolean mayStop() {
        return stoppedEverywhere.isEmpty() || count(PortCondition::mayStop) > 0;
    }
}
