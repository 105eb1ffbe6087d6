// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.watch;

import io.github.backstop.fleet.internal.journal.JournalUnavailableException;
import io.github.backstop.fleet.internal.journal.SharedDatabase;
import io.github.backstop.fleet.internal.member.Fleet;
import io.github.backstop.fleet.internal.member.FleetPort;
import io.github.backstop.fleet.internal.member.FleetView;
import io.github.backstop.fleet.internal.ports.Ports;
import io.github.backstop.fleet.internal.watch.AlertRows.Alert;
import io.github.backstop.port.internal.status.Condition;
import java.time.Duration;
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
    /** After a restart or a takeover, a message waits for its delay and fails for a while before it counts again. */
    private static final Duration RECOUNT = Duration.ofMinutes(3);
    /** For so many times afterSeconds, a trouble that returns continues the last. That outlasts a retry's delay. */
    private static final int GAP_FACTOR = 4;
    /** It counts only while the journal answers, so that the others have time to reconnect after its restart. */
    private static final Duration SERVER_SILENCE = Duration.ofMinutes(1);

    /** This server has seen the change since then, and ignores its absence until the second time. */
    private record Observation(Change change, Instant since, Instant heldUntil) {
    }

    private final Fleet fleet;
    private final Ports ports;
    private final SharedDatabase database;
    private final Outbox outbox;
    private final WatchSettings settings;
    private final Map<Trouble.Key, Observation> observed = new HashMap<>();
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
        List<Trouble> steady = steady(view, shared, now);
        if (shared) {
            record(steady, now);
            return;
        }
        // The database may be the very outage that pauses the ports. A report from each server is better than none.
        // This server sees only its own ports now, so it ends nothing that another may have begun.
        for (Trouble trouble : steady) {
            Change change = change(trouble);
            if (change == Change.GREW || !recorded.containsKey(trouble.key())) {
                unrecorded.compute(trouble.key(), (key, before) -> trouble.present() ? trouble : null);
                if (change != Change.SHRANK) {
                    outbox.addUnrecorded(body(trouble, now));
                }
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

    /** Returns the troubles that have differed from their record in the same way for long enough. */
    private List<Trouble> steady(FleetView view, boolean shared, Instant now) {
        Set<String> names = view.allPorts().stream().map(FleetPort::name).collect(Collectors.toSet());
        boolean knowsAll = view.problem().isEmpty() && fleet.known().areCurrent();
        Stream<Trouble> retired = recorded.keySet().stream().filter(key -> knowsAll
                && key.kind().isOfPort() && !names.contains(key.subject())).map(Troubles::retired);
        Stream<Trouble> recovery = Troubles.ofRecovery(view, ports.awaitedByRecovery(),
                Stream.concat(recorded.keySet().stream(), unrecorded.keySet().stream()));
        Map<Trouble.Key, Trouble> troubles = new LinkedHashMap<>();
        Stream.of(view.allPorts().stream().flatMap(Troubles::of), queues(), queuesOfMissing(view), recovery, retired,
                        shared ? Troubles.ofServers(view, recorded.keySet()) : Stream.<Trouble>empty())
                .flatMap(some -> some).forEach(trouble -> troubles.putIfAbsent(trouble.key(), trouble));
        observed.entrySet().removeIf(seen -> !troubles.containsKey(seen.getKey())
                && !now.isBefore(seen.getValue().heldUntil()));
        troubles.forEach((key, trouble) -> observed.put(key, observe(trouble, now)));
        return troubles.values().stream().filter(trouble -> change(trouble) != Change.NONE
                && !now.isBefore(observed.get(trouble.key()).since().plus(mustLast(trouble)))).toList();
    }

    private Duration mustLast(Trouble trouble) {
        Duration least = switch (trouble.key().kind()) {
            case FAILING -> trouble.present() ? Duration.ZERO : RECOUNT;
            case SERVER_GONE -> trouble.present() ? SERVER_SILENCE : Duration.ZERO;
            default -> Duration.ZERO;
        };
        return least.compareTo(settings.after()) > 0 ? least : settings.after();
    }

    private Observation observe(Trouble trouble, Instant now) {
        Change change = change(trouble);
        Observation before = observed.getOrDefault(trouble.key(), new Observation(change, now, now));
        if (!trouble.present() && !isReported(trouble) && now.isBefore(before.heldUntil())) {
            return before;
        }
        // In an outage that spares a few messages, each of them ends the pause. No message counts as failing during
        // a pause or the check before it, so without this neither trouble might ever last long enough.
        Trouble.Kind kind = trouble.key().kind();
        boolean recurs = change == Change.BEGAN && (kind == Trouble.Kind.FAILING
                || (kind == Trouble.Kind.PAUSED && trouble.condition().equals(Optional.of(Condition.PAUSED))));
        return new Observation(change, change == before.change() ? before.since() : now,
                recurs ? now.plus(settings.after().multipliedBy(GAP_FACTOR)) : now);
    }

    private Change change(Trouble trouble) {
        Trouble own = unrecorded.get(trouble.key());
        return Change.of(trouble, own == null ? recorded.get(trouble.key()) : new Alert(own.messages(), false));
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
        if (unrecorded.isEmpty() && steady.isEmpty()) {
            return;
        }
        recorded = database.exclusively(connection -> {
            for (Trouble trouble : unrecorded.values()) {
                AlertRows.reported(connection, trouble);
            }
            Map<Trouble.Key, Alert> alerts = AlertRows.all(connection);
            for (Trouble trouble : steady) {
                if (Change.of(trouble, alerts.get(trouble.key())) != change(trouble)) {
                    continue; // another server has just reported it
                }
                if (change(trouble) == Change.SHRANK) {
                    AlertRows.shrank(connection, trouble);
                } else {
                    AlertRows.reported(connection, trouble);
                    outbox.add(connection, body(trouble, now));
                }
            }
            return AlertRows.all(connection);
        });
        unrecorded.clear();
    }

    private String body(Trouble trouble, Instant now) {
        return Notification.json(trouble, database.serverName(), settings.console(), now);
    }
}
