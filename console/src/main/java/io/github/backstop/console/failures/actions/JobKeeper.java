// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.FullHeap;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.index.FailuresMessage;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The background work of stored jobs. Every server does the same: it renews its leases, takes over the jobs of a
 * server that has gone, empties the trash and removes old jobs.
 */
final class JobKeeper implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration HOUSEKEEPING = Duration.ofMinutes(10);
    private static final String OPERATOR = "Backstop";

    private final JobContext context;
    private final SharedDatabase database;
    private final StoredJobs stored;
    private final LocalJobs local;
    private final Trash trash;
    /** Two threads, so that a silent queue manager in the housekeeping cannot cost a lease. */
    private final ScheduledExecutorService timer;
    private final List<Future<?>> tasks;
    /** The leases as this server first saw them; null until then. */
    private Map<String, Instant> inherited;
    private Instant nextHousekeeping;

    JobKeeper(JobContext context, StoredJobs stored, LocalJobs local, Trash trash, ThreadFactory threads) {
        this.context = context;
        this.stored = stored;
        this.local = local;
        this.trash = trash;
        database = context.journal().database();
        nextHousekeeping = context.indexer().now().plus(HOUSEKEEPING);
        timer = Executors.newScheduledThreadPool(2, threads);
        tasks = List.of(everyTick(this::keepLeases), everyTick(this::keepHouse));
    }

    private Future<?> everyTick(Runnable task) {
        return timer.scheduleWithFixedDelay(FullHeap.retrying(() -> {
            try {
                task.run();
            } catch (JournalUnavailableException down) {
                // The journal reports its outage, and the next tick tries again.
            } catch (RuntimeException | Error e) {
                FailuresMessage.report("looking after the jobs", e);
            }
        }), 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void keepLeases() {
        for (BulkJob job : local.all()) {
            if (job.isRunning() && job.log() instanceof StoredJobLog lease && !database.transaction(lease::renew)) {
                job.cancel();
            }
        }
        List<StoredJobs.Job> running = stored.running();
        if (inherited == null) {
            inherited = running.stream().collect(Collectors.toMap(StoredJobs.Job::id, StoredJobs.Job::renewed));
        }
        for (StoredJobs.Job job : running) {
            // A job that was interrupted before this server started may be days old, so an operator decides.
            boolean witnessed = !job.renewed().equals(inherited.get(job.id()));
            if (job.expired() && (witnessed || job.cancelled()) && local.find(job.id()).isEmpty() && canRun(job)) {
                stored.takeOver(job.definition()).ifPresent(claim -> local.continueWith(claim,
                        "server " + database.serverName() + " took over the job from " + job.server()));
            }
        }
    }

    private boolean canRun(StoredJobs.Job job) {
        return local.hasRoom() && local.missingPorts(job.definition()).isEmpty();
    }

    private void keepHouse() {
        Instant now = context.indexer().now();
        if (now.isBefore(nextHousekeeping)) {
            return;
        }
        nextHousekeeping = now.plus(HOUSEKEEPING);
        for (StoredJobs.Job job : stored.kept()) {
            if (timer.isShutdown()) {
                return;
            } else if (job.position().keptUntil().orElseThrow().isBefore(now)
                    && job.position().state() != JobState.RUNNING && !isBeingUndone(job)
                    && local.missingPorts(job.definition()).isEmpty()) {
                purge(job, now);
            }
        }
        stored.prune(now);
    }

    private boolean isBeingUndone(StoredJobs.Job job) {
        return job.undone()
                && stored.find(job.undoneBy()).filter(undo -> undo.position().ended().isEmpty()).isPresent();
    }

    /** Waits for each purge, because every single delete has one, and they must not take the operators' places. */
    private void purge(StoredJobs.Job expired, Instant now) {
        try {
            List<JobItem> items = trash.toPurge(expired);
            JobDefinition job = JobDefinition.ofAll(Action.DELETE, OPERATOR, items, now)
                    .ofPorts(expired.definition().ports());
            JobPosition start = JobPosition.start(0);
            database.transaction(connection -> stored.stopKeeping(connection, expired) && !items.isEmpty()
                    ? Optional.of(stored.create(connection, job, start, items)) : Optional.<StoredJobLog>empty())
                    .ifPresent(log -> local.startAndAwait(job, start, log));
        } catch (PortRefusedException e) {
            JobMessage.TRASH_NOT_EMPTIED.log(expired.id(), e.getMessage());
        }
    }

    @Override
    public void close() {
        tasks.forEach(task -> task.cancel(false));
        timer.shutdown();
    }
}
