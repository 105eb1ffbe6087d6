// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.member.PortFigures;
import io.github.backstop.fleet.ports.PortsReading;
import io.github.backstop.fleet.watch.Trouble.Kind;
import io.github.backstop.port.status.Condition;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what the webhook is told. Every server decides, and the first one to record a change reports it. A server
 * acts only on what it has seen for a while, so that two whose views are seconds apart do not undo each other.
 * Only one thread calls it.
 */
final class Alerts {
    /** For so many times afterSeconds, a trouble that returns continues the last. That outlasts a retry's delay. */
    private static final int GAP_FACTOR = 4;

    /**
     * This server has seen the change since then, and ignores its absence until the second time.
     *
     * @param waitedOn the servers on which an ordered port waited; their waits add up only while they fail alone
     * @param first    that port's counters at the first of those waits
     */
    private record Observation(Change change, String action, Instant since, Instant heldUntil,
            Optional<Witnesses> waitedOn, Optional<PortFigures> first) {
    }

    /** What this server has reported without the database, and when. */
    private record Unrecorded(Alert alert, Instant sent) {
    }

    private final Troubles troubles;
    private final SharedDatabase database;
    private final Outbox outbox;
    private final WatchSettings settings;
    private final Map<Trouble.Key, Observation> observed = new HashMap<>();
    private final Map<Trouble.Key, Unrecorded> unrecorded = new HashMap<>();
    private final Successes successes = new Successes();
    private Map<Trouble.Key, Alert> recorded = Map.of();
    private Set<Trouble.Key> lastJudged = Set.of();

    Alerts(Troubles troubles, SharedDatabase database, Outbox outbox, WatchSettings settings) {
        this.troubles = troubles;
        this.database = database;
        this.outbox = outbox;
        this.settings = settings;
    }

    void check(FleetView view, PortsReading here) {
        Instant now = here.at();
        boolean shared = view.problem().isEmpty() && readRecord();
        Map<Trouble.Key, Alert> reported = new HashMap<>(recorded);
        unrecorded.forEach((key, own) ->
                reported.put(key, now.isAfter(own.sent().plus(Alert.REPEATED)) ? own.alert().aged() : own.alert()));
        successes.sample(view.allPorts(), reported.keySet(), now);
        Map<Trouble.Key, Trouble> judged = troubles.judge(view, here.ports(), shared, reported, successes);
        observed.keySet().removeIf(key -> !stillCounts(key, judged.containsKey(key), view, now));
        lastJudged = judged.keySet();
        judged.forEach((key, trouble) -> observed.put(key, observe(trouble, reported.get(key), view, now)));
        // Ends come first, so that a trouble that begins at the same time has the last word.
        List<Trouble> steady = judged.values().stream().filter(trouble -> isSteady(trouble, now))
                .sorted(Comparator.comparing(Trouble::present)).toList();
        if (shared) {
            record(steady, now);
        } else {
            steady.forEach(trouble -> reportAlone(trouble, reported.getOrDefault(trouble.key(), Alert.NONE), now));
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

    private boolean stillCounts(Trouble.Key key, boolean isJudged, FleetView view, Instant now) {
        Observation seen = observed.get(key);
        if (isJudged && lastJudged.contains(key)) {
            return true;
        }
        if (!isJudged && !now.isBefore(seen.heldUntil())) {
            return false;
        }
        if (seen.waitedOn().isEmpty()) {
            return true;
        }
        return portOf(key, view).filter(port -> seen.first().isPresent()
                && new PausedServers(port, view.self(), seen.waitedOn().get()).failAlone(isJudged, seen.first().get()))
                .isPresent();
    }

    private static Optional<FleetPort> portOf(Trouble.Key key, FleetView view) {
        return view.allPorts().stream().filter(port -> port.name().equals(key.subject())).findFirst();
    }

    /** @param reported null if it is not reported */
    private Observation observe(Trouble trouble, Alert reported, FleetView view, Instant now) {
        Change change = Change.of(trouble, reported);
        Observation before = observed.get(trouble.key());
        boolean goesOn = before != null && change == before.change()
                && (!change.changesAction() || trouble.action().equals(before.action()));
        // In an outage that spares a few messages, each of them ends the pause. No message counts as failing during
        // a pause or the check before it, so without this neither trouble might ever last long enough.
        Kind kind = trouble.key().kind();
        boolean comesAndGoes = kind == Kind.FAILING
                || (kind == Kind.PAUSED && trouble.condition().equals(Optional.of(Condition.PAUSED)));
        // An ordered port's wait ends within seconds if another server takes the message.
        boolean waits = kind == Kind.PAUSED && change == Change.BEGAN
                && trouble.condition().equals(Optional.of(Condition.RETRYING));
        boolean recurs = waits || (comesAndGoes && (change == Change.BEGAN || change.isRepetition()));
        Optional<PortFigures> first = goesOn && before.first().isPresent() ? before.first()
                : portOf(trouble.key(), view).filter(port -> waits).map(FleetPort::figures);
        return new Observation(change, trouble.action(), goesOn ? before.since() : now,
                recurs ? now.plus(settings.after().multipliedBy(GAP_FACTOR)) : now,
                waits ? Optional.of(trouble.witnesses()) : Optional.empty(), first);
    }

    /** Returns whether the trouble has differed from its record in the same way for long enough. */
    private boolean isSteady(Trouble trouble, Instant now) {
        Observation seen = observed.get(trouble.key());
        return seen.change() == Change.NOTED || (seen.change() != Change.NONE
                && !now.isBefore(seen.since().plus(settings.after()))
                && !now.isBefore(seen.since().plus(trouble.mustLast())));
    }

    /**
     * The database may be the very outage that pauses the ports. A report from each server is better than none. This
     * server sees only its own ports now, so it ends nothing that another may have begun.
     */
    private void reportAlone(Trouble trouble, Alert before, Instant now) {
        Trouble.Key key = trouble.key();
        Change change = observed.get(key).change();
        if (!change.isNews()) {
            unrecorded.computeIfPresent(key,
                    (same, own) -> new Unrecorded(own.alert().after(change, trouble), own.sent()));
        } else if (trouble.present()) {
            unrecorded.put(key, new Unrecorded(before.after(change, trouble), now));
            sendAlone(trouble, change, now);
        } else if (!recorded.containsKey(key)) {
            unrecorded.remove(key);
            sendAlone(trouble, change, now);
        }
    }

    private void sendAlone(Trouble trouble, Change change, Instant now) {
        outbox.addUnrecorded(body(trouble, now));
        for (Trouble.Key other : trouble.key().othersOfPort()) {
            if (recorded.containsKey(other)) {
                unrecorded.putIfAbsent(other, new Unrecorded(recorded.get(other), now));
            }
            unrecorded.computeIfPresent(other,
                    (same, own) -> new Unrecorded(own.alert().supersededBy(change), own.sent()));
        }
    }

    private void record(List<Trouble> steady, Instant now) {
        if (unrecorded.isEmpty() && steady.isEmpty()) {
            return;
        }
        recorded = database.exclusively(connection -> {
            for (Map.Entry<Trouble.Key, Unrecorded> own : unrecorded.entrySet()) {
                AlertRows.reported(connection, own.getKey(), own.getValue().alert());
            }
            Map<Trouble.Key, Alert> alerts = new HashMap<>(AlertRows.all(connection));
            for (Trouble trouble : steady) {
                Change change = Change.of(trouble, alerts.get(trouble.key()));
                if (change == observed.get(trouble.key()).change()) { // or else another server has just reported it
                    store(connection, trouble, change, alerts);
                    if (change.isNews()) {
                        outbox.add(connection, body(trouble, now));
                        supersedeOthers(connection, trouble.key(), change, alerts);
                    }
                }
            }
            return AlertRows.all(connection);
        });
        unrecorded.clear();
    }

    /** @param alerts the table's rows, which it keeps up to date */
    private static void store(Connection connection, Trouble trouble, Change change, Map<Trouble.Key, Alert> alerts)
            throws SQLException {
        Trouble.Key key = trouble.key();
        if (change == Change.ENDED) {
            alerts.remove(key);
            AlertRows.remove(connection, key);
            return;
        }
        Alert next = alerts.getOrDefault(key, Alert.NONE).after(change, trouble);
        alerts.put(key, next);
        if (change.isNews()) {
            AlertRows.reported(connection, key, next);
        } else {
            AlertRows.update(connection, key, next);
        }
    }

    private static void supersedeOthers(Connection connection, Trouble.Key sent, Change change,
            Map<Trouble.Key, Alert> alerts) throws SQLException {
        for (Trouble.Key other : sent.othersOfPort()) {
            if (alerts.containsKey(other)) {
                alerts.put(other, alerts.get(other).supersededBy(change));
                AlertRows.update(connection, other, alerts.get(other));
            }
        }
    }

    private String body(Trouble trouble, Instant now) {
        return Notification.json(trouble, database.serverName(), settings.console(), now);
    }
}
