// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.FullHeap;
import io.github.backstop.console.failures.index.FailuresMessage;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The background work of stored jobs. Every server does the same: it renews its leases, takes over the jobs of a
 * server that has gone, empties the trash and removes old jobs.
 */
final class JobKeeper implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration HOUSEKEEPING = Duration.ofMinutes(10);

    private final JobContext context;
    private final StoredJobs stored;
    private final LocalJobs local;
    private final TrashKeeper trash;
    private volatile boolean closed;
    /** The jobs whose lease this server has seen renewed, and has watched without a break since. */
    private Set<String> witnessed = Set.of();
    private long lookedAt;
    private Instant keptHouseAt;

    JobKeeper(JobContext context, StoredJobs stored, LocalJobs local, Trash trash) {
        this.context = context;
        this.stored = stored;
        this.local = local;
        this.trash = new TrashKeeper(context, stored, local, trash);
        lookedAt = context.threads().nanos();
        keptHouseAt = context.indexer().now();
        everyTick(this::keepLeases);
        everyTick(this::keepHouse);
    }

    private void everyTick(Runnable task) {
        context.threads().repeat(FullHeap.retrying(() -> {
            try {
                task.run();
            } catch (JournalUnavailableException down) {
                // The journal reports its outage, and a later tick tries again.
            } catch (RuntimeException | Error e) {
                FailuresMessage.report("looking after the jobs", e);
            }
        }), TICK);
    }

    private void keepLeases() {
        for (BulkJob job : local.all()) {
            if (job.isRunning() && job.log() instanceof StoredJobLog lease && !lease.renew()) {
                job.cancel();
            }
        }
        for (StoredJobs.Job job : watchRunningJobs()) {
            if (mayTakeOver(job) && local.find(job.id()).isEmpty() && canRun(job)) {
                stored.takeOver(job.definition()).ifPresent(claim -> local.continueWith(claim, "server "
                        + context.journal().database().serverName() + " took over the job from " + job.server()));
            }
        }
    }

    private List<StoredJobs.Job> watchRunningJobs() {
        long askedAt = context.threads().nanos();
        List<StoredJobs.Job> running = stored.running();
        Duration unwatched = Duration.ofNanos(context.threads().nanos() - lookedAt);
        lookedAt = askedAt;
        witnessed = unwatched.compareTo(StoredJobs.LEASE) > 0 ? Set.of() : running.stream()
                .filter(job -> witnessed.contains(job.id()) || job.sinceRenewal().compareTo(unwatched) <= 0)
                .map(StoredJobs.Job::id).collect(Collectors.toSet());
        return running;
    }

    /**
     * A job that this server has not seen at work may be days old, or come from a backup of the journal, so an operator
     * decides. A cancelled one is taken over only to be ended.
     */
    private boolean mayTakeOver(StoredJobs.Job job) {
        if (job.sinceRenewal().compareTo(StoredJobs.LEASE) < 0) {
            return false;
        }
        return job.cancelled() || (witnessed.contains(job.id()) && !job.definition().destroys());
    }

    private boolean canRun(StoredJobs.Job job) {
        return local.hasRoom() && local.missingPorts(job.definition()).isEmpty();
    }

    /** This server's clock only says when to look. If it is set back, that must not put the next look off. */
    private void keepHouse() {
        Instant now = context.indexer().now();
        if (Duration.between(keptHouseAt, now).abs().compareTo(HOUSEKEEPING) < 0) {
            return;
        }
        keptHouseAt = now;
        for (StoredJobs.Job job : stored.kept()) {
            if (closed) {
                return;
            }
            trash.lookAfter(job);
        }
        stored.prune();
    }

    @Override
    public void close() {
        closed = true;
        context.threads().stopRepeating();
    }
}
