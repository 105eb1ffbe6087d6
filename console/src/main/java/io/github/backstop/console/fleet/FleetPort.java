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

    /**
     * How many servers have the port in one condition.
     *
     * @param other the name of one of them; empty if there is only the server that asks
     */
    public record Share(PortCondition condition, int servers, String other) {

        private Share plus(Share more) {
            return new Share(condition, servers + more.servers, other.isEmpty() ? more.other : other);
        }
    }

    /** Returns a port that only this server has. */
    public static FleetPort alone(PortView port) {
        return of(List.of(PortReport.of(port)), Optional.empty());
    }

    static FleetPort of(List<PortReport> reports, Optional<FleetStop> stop) {
        Map<PortCondition, Share> shares = reports.stream().collect(Collectors.toMap(PortReport::condition,
                report -> new Share(report.condition(), report.servers(), report.server()), Share::plus));
        PortReport first = reports.get(0);
        return new FleetPort(first.port(), first.application(), first.destination(),
                reports.stream().mapToInt(PortReport::servers).sum(),
                shares.keySet().stream().sorted(PortCondition.WORST_FIRST).map(shares::get).toList(),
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
