// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.platform.recovery.PartialCommits.Tally;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells the webhook of {@link PartialCommits}. They are no alerts, because nothing that Backstop sees could end one.
 * Those that follow a report too soon wait in the database, from which any server reports them, so neither they nor
 * the interval end with their server. Only one thread calls it.
 */
final class PartialCommitReports {
    /** The table is nearly always empty, and its rows wait for minutes. */
    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);
    /** A living server goes first, because only it knows what it has reported while the database was down. */
    private static final Duration OWNERS_TURN = IDLE_PERIOD.multipliedBy(2);

    private final PartialCommits counts;
    private final SharedDatabase database;
    private final Outbox outbox;
    private final WatchSettings settings;
    /** Since when this server has seen that another's report is due. */
    private final Map<String, Instant> dueSince = new HashMap<>();
    private Instant nextLook = Instant.MIN;
    private Instant downSince; // null while the database answers
    /** Of this server's partial commits, by whichever server. */
    private Instant lastReport = Instant.MIN;
    /** What the last report held, if the database has yet to learn of it. */
    private List<Tally> unrecorded = List.of();

    PartialCommitReports(PartialCommits counts, SharedDatabase database, Outbox outbox, WatchSettings settings) {
        this.counts = counts;
        this.database = database;
        this.outbox = outbox;
        this.settings = settings;
    }

    /** @param databaseAnswers false if it is known not to, so that this thread does not wait for it */
    void check(boolean databaseAnswers, Instant now) {
        List<Tally> fresh = counts.takeUnreported();
        if (fresh.isEmpty() && unrecorded.isEmpty() && now.isBefore(nextLook)) {
            return;
        }
        boolean passedOn = false;
        try {
            passedOn = databaseAnswers && share(fresh, now);
            if (!passedOn) {
                passedOn = reportAlone(fresh, now);
            }
        } finally {
            if (!passedOn) {
                fresh.forEach(counts::keepUnreported);
            }
        }
    }

    /** Returns false if the database is down. */
    private boolean share(List<Tally> fresh, Instant now) {
        try {
            Optional<Duration> age = database.transaction(connection -> storeAndReport(connection, fresh, now));
            lastReport = age.map(now::minus).orElse(Instant.MIN);
        } catch (JournalUnavailableException down) {
            return false;
        }
        downSince = null;
        unrecorded = List.of();
        nextLook = now.plus(IDLE_PERIOD);
        return true;
    }

    /** Returns the age of the report that holds back this server's next one. */
    private Optional<Duration> storeAndReport(Connection connection, List<Tally> fresh, Instant now)
            throws SQLException {
        if (fresh.isEmpty() && unrecorded.isEmpty() && PartialCommitRows.isEmpty(connection)) {
            return Optional.empty();
        }
        database.lock(connection);
        String self = database.serverName();
        if (!unrecorded.isEmpty()) {
            PartialCommitRows.addReported(connection, self, unrecorded, Duration.between(lastReport, now));
        }
        PartialCommitRows.addWaiting(connection, self, fresh);
        PartialCommitRows.removeReportsOlderThan(connection, Alert.REPEATED);
        List<String> due = PartialCommitRows.dueServers(connection);
        dueSince.keySet().retainAll(due);
        for (String server : due) {
            if (server.equals(self) || hasMissedItsTurn(server, now)) {
                outbox.add(connection, body(server, PartialCommitRows.report(connection, server), now));
            }
        }
        return PartialCommitRows.ageOfLastReport(connection, self);
    }

    private boolean hasMissedItsTurn(String server, Instant now) {
        dueSince.putIfAbsent(server, now);
        return now.isAfter(dueSince.get(server).plus(OWNERS_TURN));
    }

    /** The journal's database may be the very one that has failed the commit. Returns whether a report was due. */
    private boolean reportAlone(List<Tally> fresh, Instant now) {
        if (downSince == null) {
            downSince = now;
            dueSince.clear();
        }
        if (now.isBefore(downSince.plus(settings.after()))) {
            return false; // a console that has just started has not heard from its database yet
        }
        if (fresh.isEmpty() || now.isBefore(lastReport.plus(Alert.REPEATED))) {
            return false;
        }
        outbox.addUnrecorded(body(database.serverName(), fresh, now));
        unrecorded = fresh;
        lastReport = now;
        return true;
    }

    private String body(String server, List<Tally> tallies, Instant now) {
        return Notification.json(PartialCommitText.of(server, tallies), database.serverName(), settings.console(), now);
    }
}
