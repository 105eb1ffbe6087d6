// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.query.JobActivity;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.queues.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Compares the jobs at the end of a search with those at its start. Not thread safe. */
public final class MovingJobs implements JobActivity {
    /** A resend that has ended still saves news of its messages, and that must not look like a move. */
    private static final Duration FOLLOWED = Duration.ofMinutes(2);

    private final SharedDatabase database;
    private final StoredJobs stored;
    private Instant since;
    private Map<String, Integer> movedBefore;

    public MovingJobs(SharedDatabase database) {
        this.database = database;
        stored = new StoredJobs(database);
    }

    @Override
    public void begin() {
        since = database.transaction(connection -> Sql.query(connection, "select " + Sql.ago(FOLLOWED) + " as since",
                row -> Sql.instant(row, "since").orElseThrow())).get(0);
        movedBefore = stored.renewedSince(since).stream()
                .collect(Collectors.toMap(StoredJobs.Job::id, job -> job.position().done()));
    }

    @Override
    public List<String> jobsSince(String port) {
        return stored.renewedSince(since).stream().filter(job -> mayHaveMoved(job) && concerns(job, port))
                .map(StoredJobs.Job::id).toList();
    }

    private boolean mayHaveMoved(StoredJobs.Job job) {
        if (job.definition().dryRun() || job.definition().destroys()) {
            return false;
        }
        JobPosition at = job.position();
        boolean endedMeanwhile = job.renewed().isAfter(since.plus(FOLLOWED));
        return at.state() == JobState.RUNNING || at.done() > movedBefore.getOrDefault(job.id(), 0)
                || (endedMeanwhile && at.allInDoubt() > 0);
    }

    private static boolean concerns(StoredJobs.Job job, String port) {
        List<String> ports = job.definition().ports();
        return port.isEmpty() || ports.contains(port) || ports.contains("")
                || job.definition().action() == Action.MOVE; // its target may be any port's queue
    }
}
