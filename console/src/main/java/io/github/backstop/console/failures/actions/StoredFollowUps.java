// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.queues.Action;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The table of the undos and purges of a job that keeps messages. The row of that job is locked for each change, so
 * only one of them runs at a time, and none acts on what it read before another began.
 */
final class StoredFollowUps {
    /** How long a message that is not accounted for may still be locked by a server that hangs. */
    private static final Duration LONGEST_LOCK = Duration.ofDays(7);

    private final SharedDatabase database;
    private final StoredJobs stored;

    StoredFollowUps(SharedDatabase database, StoredJobs stored) {
        this.database = database;
        this.stored = stored;
    }

    /**
     * Stores an undo or a purge. Returns empty if the kept job has changed since it was read.
     *
     * @param onlyItem the one item of the kept job that an undo is for; empty for all
     */
    Optional<StoredJobLog> create(StoredJobs.Job kept, Optional<Integer> onlyItem, JobDefinition job,
            List<JobItem> items) {
        return database.transaction(connection -> {
            if (!isUnchanged(connection, kept)) {
                return Optional.empty();
            }
            // A server that was only frozen must not go on beside this job when it wakes.
            Sql.update(connection, "update backstop_job set state = 'FAILED', owner = '', ended_at = ?, note = ? "
                    + "where state = 'RUNNING' and renewed_at <= " + Sql.ago(StoredJobs.ABANDONED) + " and (id = ? "
                    + "or id in (select job from backstop_job_followup where kept_job = ?))", job.started(),
                    "It was interrupted, and job " + job.id() + " has followed.", kept.id(), kept.id());
            if (job.action() == Action.UNDO && onlyItem.isEmpty()) {
                Sql.update(connection, "update backstop_job set undone_by = ? where id = ?", job.id(), kept.id());
            }
            Sql.update(connection, "insert into backstop_job_followup (kept_job, job, item) values (?, ?, ?)",
                    kept.id(), job.id(), onlyItem.orElse(null));
            return Optional.of(stored.create(connection, job, JobPosition.start(0), items));
        });
    }

    /** Returns the numbers of the job's items that somebody has tried to bring back singly. */
    static Set<Integer> restoredItems(SharedDatabase database, StoredJobs.Job kept) {
        return Set.copyOf(database.transaction(connection -> Sql.query(connection, "select item from "
                + "backstop_job_followup where kept_job = ? and item is not null", row -> row.getInt(1), kept.id())));
    }

    /** Call it when the trash queue has shown none of the job's messages. It does nothing while one may be locked. */
    void stopKeeping(StoredJobs.Job kept) {
        String longAgo = Sql.ago(LONGEST_LOCK);
        String noLock = kept.mayKeep() <= 0 ? "" : " and kept_until < " + longAgo + " and not exists (select 1 from "
                + "backstop_job_followup f join backstop_job u on u.id = f.job where f.kept_job = j.id "
                + "and u.renewed_at > " + longAgo + ")";
        database.transaction(connection -> isUnchanged(connection, kept) && Sql.update(connection,
                "update backstop_job j set kept_until = null where id = ?" + noLock, kept.id()) > 0);
    }

    private static boolean isUnchanged(Connection connection, StoredJobs.Job kept) throws SQLException {
        Sql.query(connection, "select 1 from backstop_job where id = ? for update", row -> true, kept.id());
        return StoredJobs.find(connection, kept.id()).filter(now -> !now.isBusy()
                && now.position().keptUntil().equals(kept.position().keptUntil())
                && now.followUps().equals(kept.followUps())).isPresent();
    }
}
