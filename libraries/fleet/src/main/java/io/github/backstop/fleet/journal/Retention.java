// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes entries that are too old or too many, in short steps between writes. Spares causes that are still needed. */
final class Retention {

    /** After a long downtime every mark is old. The console renews them hourly, so age counts only after this. */
    static final Duration GRACE = Duration.ofMinutes(90);

    private static final Duration INTERVAL = Duration.ofMinutes(30);
    private static final Duration MARK_INTERVAL = Duration.ofHours(6);
    private static final int STEP = 1000;
    private static final int FAILURES_OF_STOPPED_PORT = 100;

    /** Started, recovered, probed and closed. */
    private static final Set<String> NOT_STOPPED = Set.of("BSTP0001I", "BSTP0002I", "BSTP0032I", "BSTP0005I");

    /** What is left to do for one kind: the entries below one id, of which those up to another exceed the quota. */
    private record Sweep(String kind, long below, long lastSurplus, Instant oldest, Set<Long> spared) { }

    private final JournalDatabase database;
    private final JournalSettings settings;
    private final Clock clock;
    private final Instant started;
    private final Deque<Sweep> sweeps = new ArrayDeque<>();
    private Instant due;
    private long written;

    Retention(JournalDatabase database, JournalSettings settings, Clock clock) {
        this.database = database;
        this.settings = settings;
        this.clock = clock;
        started = clock.instant();
        due = started.plus(Duration.ofMinutes(5));
    }

    /** Notes that the messages of these failures are still on a queue. */
    static void mark(Connection connection, Collection<JournalEntry> causes, Instant now) throws SQLException {
        for (List<Long> ids : Sql.partition(causes.stream().map(JournalEntry::id).sorted().toList(), STEP)) {
            Sql.update(connection, "update backstop_entry set queued_at = ? where id in " + list(ids)
                    + " and (queued_at is null or queued_at < ?)", now, now.minus(MARK_INTERVAL));
        }
    }

    void written(int rows) {
        written += rows;
    }

    /** Does a little of the work that is due, and returns whether more is left. */
    boolean step() {
        try {
            if (!sweeps.isEmpty()) {
                Sweep sweep = sweeps.remove();
                database.exclusively(connection -> prune(connection, sweep)).ifPresent(sweeps::add);
            } else if (database.isOpen() && (written > settings.maxEntries() / 10 || !clock.instant().isBefore(due))) {
                written = 0;
                due = clock.instant().plus(INTERVAL);
                sweeps.addAll(database.exclusively(this::plan));
            }
        } catch (SQLException | RuntimeException | Error e) {
            sweeps.clear();
            JournalMessage.NOT_PRUNED.log(e.getMessage());
        }
        return !sweeps.isEmpty();
    }

    private List<Sweep> plan(Connection connection) throws SQLException {
        Instant now = clock.instant();
        Instant oldest = now.isBefore(started.plus(GRACE)) ? Instant.EPOCH : now.minus(settings.retention());
        Sql.update(connection, "delete from backstop_writer where written_at < ?", now.minus(settings.retention()));
        IdChanges.prune(connection);
        Set<Long> spared = ofStoppedPorts(connection);
        List<Sweep> planned = new ArrayList<>();
        for (JournalEntry.Kind kind : JournalEntry.Kind.values()) {
            long lastSurplus = Sql.query(connection, "select id from backstop_entry where kind = ? "
                    + "order by kind, id desc limit 1 offset ?", row -> row.getLong(1), kind.name(),
                    settings.maxEntries()).stream().findFirst().orElse(0L);
            planned.add(new Sweep(kind.name(), Long.MAX_VALUE, lastSurplus, oldest, spared));
        }
        return planned;
    }

    /** The message that stopped a port stays on its input queue, where nothing marks it. */
    private static Set<Long> ofStoppedPorts(Connection connection) throws SQLException {
        Set<Long> ids = new HashSet<>();
        for (String port : Sql.query(connection, "select distinct port from backstop_entry "
                + "where kind = 'EVENT' and port <> ''", row -> row.getString(1))) {
            for (JournalEntry last : EntryQueries.history(connection,
                    HistoryQuery.latest(1).port(port).kinds(JournalEntry.Kind.EVENT))) {
                if (!NOT_STOPPED.contains(last.code())) {
                    ids.add(last.id());
                    EntryQueries.history(connection, HistoryQuery.latest(FAILURES_OF_STOPPED_PORT).port(port)
                            .kinds(JournalEntry.Kind.FAILURE)).forEach(failure -> ids.add(failure.id()));
                }
            }
        }
        return ids;
    }

    /** Looks at the next entries, and returns what is left of the sweep. */
    private static Optional<Sweep> prune(Connection connection, Sweep sweep) throws SQLException {
        List<Long> page = Sql.query(connection, "select id from backstop_entry where kind = ? and id < ? "
                + "order by kind, id desc limit " + STEP, row -> row.getLong(1), sweep.kind(), sweep.below());
        List<Long> ids = page.stream().filter(id -> !sweep.spared().contains(id)).toList();
        if (!ids.isEmpty()) {
            Sql.update(connection, "delete from backstop_entry where id in " + list(ids)
                    + " and (id <= ? or occurred_at < ?) and (queued_at is null or queued_at < ?)",
                    sweep.lastSurplus(), sweep.oldest(), sweep.oldest());
        }
        return page.size() < STEP ? Optional.empty() : Optional.of(
                new Sweep(sweep.kind(), page.get(STEP - 1), sweep.lastSurplus(), sweep.oldest(), sweep.spared()));
    }

    private static String list(List<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", ", "(", ")"));
    }
}
