// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.watch;

import io.github.backstop.console.fleet.Fleet;
import io.github.backstop.console.fleet.FleetPort;
import io.github.backstop.console.fleet.FleetView;
import io.github.backstop.console.journal.JournalUnavailableException;
import io.github.backstop.console.journal.SharedDatabase;
import io.github.backstop.console.ports.Ports;
import io.github.backstop.console.watch.AlertRows.Alert;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the webhook is told. Every server decides, and the first one to record a change reports it. A server
 * acts only on what it has seen for a while, so that two whose views are seconds apart do not undo each other.
 * Only one thread calls it.
 */
final class Alerts {
    /** @param since when this server first saw both the trouble and its record so */
    private record Observation(Trouble trouble, boolean recorded, Instant since) {
    }

    private final Fleet fleet;
    private final Ports ports;
    private final SharedDatabase database;
    private final Outbox outbox;
    private final WatchSettings settings;
    private Map<Trouble.Key, Observation> observed = Map.of();
    private Map<Trouble.Key, Alert> recorded = Map.of();
    /** What this server has reported without the database. */
    private final Map<Trouble.Key, Trouble> unrecorded = new HashMap<>();

    Alerts(Fleet fleet, Ports ports, SharedDatabase database, Outbox outbox, WatchSettings settings) {
        this.fleet = fleet;
        this.ports = ports;
        this.database = database;
        this.outbox = outbox;
        this.settings = settings;
    }

    void check(Instant now) {
        FleetView view = fleet.recentView();
        boolean shared = view.problem().isEmpty() && readRecord();
        List<Trouble> steady = steady(view, now);
        if (shared) {
            record(steady, now);
            return;
        }
        // The database may be the very outage that pauses the ports. A report from each server is better than none.
        // This server sees only its own ports now, so it ends nothing that another may have begun.
        for (Trouble trouble : steady) {
            boolean reported = unrecorded.containsKey(trouble.key());
            if (trouble.present() != reported && !recorded.containsKey(trouble.key())) {
                unrecorded.compute(trouble.key(), (key, before) -> trouble.present() ? trouble : null);
                outbox.addUnrecorded(body(trouble, now));
            }
        }
    }

    private boolean readRecord() {
        try {
            recorded = database.transaction(AlertRows::all);
            return true;
        } catch (JournalUnavailableException down) {
            return false;
        }
    }

    private List<Trouble> steady(FleetView view, Instant now) {
        Set<String> names = view.allPorts().stream().map(FleetPort::name).collect(Collectors.toSet());
        boolean knowsAll = view.problem().isEmpty() && fleet.known().areCurrent();
        Stream<Trouble> retired = recorded.keySet().stream().filter(key -> knowsAll
                && key.kind() != Trouble.Kind.BACKED_OUT && !names.contains(key.subject())).map(Troubles::retired);
        Map<Trouble.Key, Observation> seen = new LinkedHashMap<>();
        Stream.of(view.allPorts().stream().flatMap(Troubles::of), queues(), queuesOfMissing(view), retired)
                .flatMap(troubles -> troubles).forEach(trouble -> seen.putIfAbsent(trouble.key(),
                        new Observation(trouble, isReported(trouble), Optional.ofNullable(observed.get(trouble.key()))
                                .filter(last -> last.trouble().present() == trouble.present()
                                        && last.recorded() == isReported(trouble))
                                .map(Observation::since).orElse(now))));
        observed = seen;
        return seen.values().stream().filter(one -> !now.isBefore(one.since().plus(settings.after())))
                .map(Observation::trouble).toList();
    }

    private boolean isReported(Trouble trouble) {
        return recorded.containsKey(trouble.key()) || unrecorded.containsKey(trouble.key());
    }

    /** Servers poll at different times. One whose depth contradicts the record looks again before it acts. */
    private Stream<Trouble> queues() {
        List<Trouble> troubles = ports.signals().stream().flatMap(Troubles::ofQueues).toList();
        troubles.stream().filter(trouble -> trouble.present() != isReported(trouble))
                .map(Trouble::port).distinct().forEach(port -> ports.pollQueues(port, settings.after().dividedBy(2)));
        return troubles.stream();
    }

    /** An operator can empty the backout queue of a port that no server polls any more. */
    private Stream<Trouble> queuesOfMissing(FleetView view) {
        return view.missing().stream().map(FleetPort::name).flatMap(port -> Stream
                .ofNullable(fleet.known().queues().get(port)).flatMap(report -> Troubles.ofQueues(port, report)));
    }

    private void record(List<Trouble> steady, Instant now) {
        if (unrecorded.isEmpty() && steady.stream().noneMatch(one -> isNews(one, recorded) || shrank(one, recorded))) {
            return;
        }
        recorded = database.exclusively(connection -> {
            for (Trouble trouble : unrecorded.values()) {
                AlertRows.reported(connection, trouble);
            }
            Map<Trouble.Key, Alert> alerts = AlertRows.all(connection);
            for (Trouble trouble : steady) {
                if (alerts.containsKey(trouble.key()) != isReported(trouble)) {
                    continue; // another server has just reported it
                }
                if (isNews(trouble, alerts)) {
                    AlertRows.reported(connection, trouble);
                    outbox.add(connection, body(trouble, now));
                } else if (shrank(trouble, alerts)) {
                    AlertRows.shrank(connection, trouble);
                }
            }
            return AlertRows.all(connection);
        });
        unrecorded.clear();
    }

    private static boolean isNews(Trouble trouble, Map<Trouble.Key, Alert> alerts) {
        Alert alert = alerts.get(trouble.key());
        return alert == null ? trouble.present()
                : !trouble.present() || (alert.mayRepeat() && trouble.messages() > alert.messages());
    }

    private static boolean shrank(Trouble trouble, Map<Trouble.Key, Alert> alerts) {
        return alerts.containsKey(trouble.key()) && trouble.messages() < alerts.get(trouble.key()).messages();
    }

    private String body(Trouble trouble, Instant now) {
        return Notification.json(trouble, database.serverName(), settings.console(), now);
    }
}
