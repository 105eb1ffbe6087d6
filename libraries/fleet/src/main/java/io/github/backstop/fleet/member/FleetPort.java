// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus.Wait;
import io.github.backstop.port.status.StatusDetails.Trait;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A port on all servers that answer.
 *
 * @param servers    0 for a port that should run and does not
 * @param conditions the worst first
 * @param stall      why its messages do not flow; usually empty
 * @param known      what is remembered of it; empty until it has been recorded
 * @param mostRetrying how many messages wait for a retry, if each server that retries has failed on different ones
 * @param gone       the servers that fell silent while they had it
 * @param flows      whether it has been seen to hold up no message; false proves nothing
 * @param doubts     by the server's name, which is empty for the one that asks; a server without one may be left out
 */
public record FleetPort(String name, String application, String destination, int servers, List<Share> conditions,
        PortFigures figures, Optional<FleetStop> stoppedEverywhere, String stall, Optional<KnownPort> known,
        long mostRetrying, List<FleetServer> gone, boolean flows, Map<String, Doubt> doubts) {

    /**
     * How many servers have the port in one condition.
     *
     * @param other  the name of one of them; empty if there is only the server that asks
     * @param reason that of the one with the most failing messages
     * @param first  the name of the one whose reason and remedy it has; empty for the server that asks
     */
    public record Share(PortCondition condition, int servers, String other, String reason, String first) {
        private Share plus(Share more) {
            return new Share(condition.plus(more.condition), servers + more.servers,
                    other.isEmpty() ? more.other : other, reason, first);
        }
    }

    /** Returns a port that only this server has. */
    public static FleetPort alone(PortView port) {
        return onOneServer(port, "", List.of());
    }

    /** Returns what a view of one server shows. A crash of another can lock this one's messages too. */
    public static FleetPort onOneServer(PortView port, String stall, List<FleetServer> gone) {
        return of(List.of(PortReport.of(port, stall)), Optional.empty(), Optional.empty(), gone);
    }

    static FleetPort of(List<PortReport> reports, Optional<FleetStop> stop, Optional<KnownPort> known,
            List<FleetServer> gone) {
        // The first of a share speaks for it, and every server must choose the same one. A standby knows least.
        Map<PortCondition, Share> shares = reports.stream()
                .sorted(Comparator.<PortReport>comparingLong(report -> -report.figures().failing().count())
                        .thenComparing(report -> report.condition().status().awaits(Wait.EXCLUSIVE_QUEUE))
                        .thenComparing(report -> report.condition().details().sortKey())
                        .thenComparing(report -> report.condition().details().exception(), Comparator.reverseOrder()))
                .collect(Collectors.toMap(report -> report.condition().withoutDetails(),
                        report -> new Share(report.condition(), report.servers(), report.server(), report.reason(),
                                report.server()),
                        Share::plus, LinkedHashMap::new));
        PortReport first = reports.get(0);
        Map<String, Doubt> doubts = new HashMap<>();
        reports.forEach(report -> doubts.putAll(report.doubts()));
        return new FleetPort(first.port(), first.application(), first.destination(),
                reports.stream().mapToInt(PortReport::servers).sum(),
                shares.keySet().stream().sorted(Comparator.comparing(Rank::of).thenComparing(PortCondition::summary))
                        .map(shares::get).toList(),
                reports.stream().map(PortReport::figures).reduce(PortFigures.NONE, PortFigures::plus), stop,
                Flow.ofAll(reports), known, mostRetrying(reports), gone, FlowEvidence.ofAll(reports), doubts);
    }

    static FleetPort missing(KnownPort port, Optional<FleetStop> stop, List<FleetServer> gone) {
        return new FleetPort(port.name(), port.application(), port.destination(), 0,
                List.of(new Share(PortCondition.missing(!port.refusals().isEmpty()), 0, "", port.refusal(), "")),
                PortFigures.NONE, stop, "", Optional.of(port), 0, gone, false, Map.of());
    }

    public boolean isMissing() {
        return servers == 0;
    }

    /** Returns how many servers should have it, with those that have gone. */
    public int expectedServers() {
        return Math.max(Math.max(1, servers), known.map(KnownPort::servers).orElse(0));
    }

    /** Returns which server has refused the port and why, or an empty string. */
    public String refusal() {
        return known.map(KnownPort::refusal).orElse("");
    }

    /** Returns whether it is started and still delivers nothing, or messages wait while it is stopped. */
    public boolean isStuck() {
        return !stall.isEmpty() || count(condition -> condition.kind() == Condition.STALLED) > 0;
    }

    public PortActivity.Counts counts() {
        return new PortActivity.Counts(name, servers, figures.committed(), figures.rolledBack());
    }

    public Share worst() {
        return conditions.get(0);
    }

    /** Returns the servers whose messages keep failing, or the worst if none names a cause. */
    public Share failing() {
        return conditions.stream().filter(share -> share.condition().status().isStarted()
                && !share.condition().status().cause().isEmpty()).min(Comparator.comparing(
                        share -> share.condition().kind() == Condition.STALLED)).orElse(worst());
    }

    /** Returns whether something needs attention, whatever the condition is. */
    public boolean warns() {
        return !stall.isEmpty() || figures.retrying() > 0 || !refusal().isEmpty() || !gone.isEmpty();
    }

    /** @param queuesWarn whether the caller knows of failed messages, or of another warning */
    public Rank rank(boolean queuesWarn) {
        return new Rank(worst().condition().status(), queuesWarn || warns());
    }

    public boolean keepsOrder() {
        return count(condition -> condition.details().has(Trait.ORDERED) || condition.kind() == Condition.RETRYING) > 0;
    }

    public int started() {
        return count(condition -> condition.status().isStarted());
    }

    private static long mostRetrying(List<PortReport> reports) {
        return reports.stream().filter(report -> report.condition().status().isStarted()
                        || report.condition().kind() == Condition.RETRYING)
                .mapToLong(report -> report.figures().retryingSum()).sum();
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
