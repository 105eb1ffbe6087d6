// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.member.KnownPorts;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges each trouble: it is present, absent or not known. Only evidence makes it absent, and what is not known is left
 * out, so that its alert stays as it is. An alert whose subject nobody can see any more ends as "no longer watched".
 */
final class Troubles {
    /** The view may be older than the first reading of the known ports, and afterSeconds may be 0. */
    private static final Duration SECOND_LOOK = Duration.ofMillis(1);

    private final KnownPorts known;
    private final Ports ports;
    private final ServerRun run;
    private final Duration after;
    private final PortNames names = new PortNames();
    private final IdleDisconnections disconnections = new IdleDisconnections();

    /** @param after how long a change must last */
    Troubles(KnownPorts known, Ports ports, ServerRun run, Duration after) {
        this.known = known;
        this.ports = ports;
        this.run = run;
        this.after = after;
    }

    /**
     * Returns the present troubles, and the ends of the reported ones.
     *
     * @param shared whether the journal answers; without it, every other server is silent
     */
    Map<Trouble.Key, Trouble> judge(FleetView view, List<PortSignals> own, boolean shared,
            Map<Trouble.Key, Alert> reported, Successes successes) {
        List<FleetPort> allPorts = view.allPorts();
        names.remember(allPorts);
        disconnections.sample(allPorts, own, shared, reported.keySet());
        QueueTroubles queues = new QueueTroubles(view, own, known.queues(), names);
        List<Trouble> ofQueues = queues.seen().toList();
        // Servers poll at different times. One whose depth contradicts the record looks again before it acts.
        ofQueues.stream().filter(trouble -> trouble.present() != reported.containsKey(trouble.key()))
                .map(Trouble::port).distinct().forEach(port -> ports.pollQueues(port, after.dividedBy(2)));
        List<Trouble> all = new ArrayList<>();
        for (FleetPort port : allPorts) {
            all.addAll(new PortTroubles(port, view.self(), reported, successes.of(port), disconnections.contains(port))
                    .seen());
        }
        all.addAll(ofQueues);
        all.addAll(new RecoveryTroubles(view, ports, run, reported).seen());
        if (shared) {
            all.addAll(ServerTroubles.seen(view));
        }
        Map<Trouble.Key, Trouble> judged = new LinkedHashMap<>();
        all.forEach(trouble -> judged.merge(trouble.key(), trouble, (first, next) -> first.seenBy(next.witnesses())));
        judged.values().removeIf(trouble -> !trouble.present() && !reported.containsKey(trouble.key()));
        if (shared && known.areCurrent()) {
            reported.forEach((key, alert) -> judged.computeIfAbsent(key,
                    unknown -> unwatched(key, alert, view, queues).map(end -> end.after(SECOND_LOOK)).orElse(null)));
        }
        return judged;
    }

    private Optional<Trouble> unwatched(Trouble.Key key, Alert alert, FleetView view, QueueTroubles queues) {
        return switch (key.kind()) {
            case STOPPED, PAUSED, STALLED, FAILING, MISSING -> PortTroubles.unwatched(key, view, names);
            case BACKED_OUT, FILLING -> queues.unwatched(key, alert);
            case RECOVERY_WAITING, ORPHANED_BRANCHES -> RecoveryTroubles.unwatched(key, view);
            case SERVER_GONE -> Optional.of(ServerTroubles.unwatched(key, alert));
            case PARTIAL_COMMIT, TEST -> Optional.empty();
        };
    }
}
