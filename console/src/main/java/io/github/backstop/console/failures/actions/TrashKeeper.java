// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Looks after the messages on trash queues: it keeps their causes in the journal, and purges them when the database's
 * clock says so. Each purge begins with what the queue holds, so an interrupted one needs no record. Not thread safe.
 */
final class TrashKeeper {
    private static final String OPERATOR = "Backstop";
    /** Well within the shortest retention of the journal. */
    private static final Duration REVIEW = Duration.ofHours(6);
    private static final int ITEMS_PER_STEP = 1000;

    private final JobContext context;
    private final StoredJobs stored;
    private final StoredFollowUps followUps;
    private final LocalJobs local;
    private final Trash trash;
    /** The jobs whose messages' causes have been kept since the last review. */
    private final Set<String> retained = new HashSet<>();
    /** The jobs that were due and had nothing to purge, since the last review. */
    private final Set<String> resting = new HashSet<>();
    private Instant reviewedAt = Instant.EPOCH;

    TrashKeeper(JobContext context, StoredJobs stored, LocalJobs local, Trash trash) {
        this.context = context;
        this.stored = stored;
        this.local = local;
        this.trash = trash;
        followUps = new StoredFollowUps(context.journal().database(), stored);
    }

    void lookAfter(StoredJobs.Job job) {
        Instant now = context.indexer().now();
        if (Duration.between(reviewedAt, now).abs().compareTo(REVIEW) >= 0) {
            reviewedAt = now;
            retained.clear();
            resting.clear();
        }
        if (!retained.contains(job.id())) {
            retainCauses(job);
            retained.add(job.id());
        }
        if (!resting.contains(job.id()) && local.missingPorts(job.definition()).isEmpty()) {
            try {
                purgeIfDue(job);
            } catch (PortRefusedException e) {
                JobMessage.TRASH_NOT_EMPTIED.log(job.id(), e.getMessage());
            }
        }
    }

    private void retainCauses(StoredJobs.Job job) {
        Journal journal = context.journal();
        for (int next = 0; next < job.position().announcedUntil(); next += ITEMS_PER_STEP) {
            int from = next;
            journal.retain(journal.database()
                    .transaction(connection -> JobItems.range(connection, job.id(), from, from + ITEMS_PER_STEP))
                    .stream().filter(item -> !item.isMissing()).map(JobItem::key).toList());
        }
    }

    private void purgeIfDue(StoredJobs.Job job) {
        if (!job.isDue() || job.isBusy()) {
            return;
        }
        try (ItemFile items = trash.toPurge(job, context.indexer())) {
            int left = items.size();
            String queue = left == 0 ? "" : items.get(0).source();
            StoredFollowUps.restoredItems(context.journal().database(), job).forEach(items::drop);
            if (!items.isEmpty() && !job.isUndone()) {
                purge(job, items);
                return;
            } else if (left == 0) {
                followUps.stopKeeping(job);
            } else {
                JobMessage.NOT_BROUGHT_BACK.log(job.id(), Counted.messages(left), queue, job.id());
            }
        }
        resting.add(job.id());
    }

    /** Waits for each purge, because every single delete has one, and they must not take the operators' places. */
    private void purge(StoredJobs.Job expired, List<JobItem> due) {
        List<JobItem> items = JobItem.numbered(due);
        JobDefinition job = JobDefinition.ofAll(Action.DELETE, OPERATOR, items, context.indexer().now())
                .ofPorts(expired.definition().ports());
        Optional<StoredJobLog> log = followUps.create(expired, Optional.empty(), job, items);
        if (log.isEmpty()) {
            return;
        }
        JobStatus end = local.startAndAwait(job, JobPosition.start(0), log.get());
        if (end.complete()) {
            stored.find(expired.id()).ifPresent(this::purgeIfDue);
        } else if (end.state() != JobState.RUNNING) {
            JobMessage.TRASH_NOT_EMPTIED.log(expired.id(), ("the purge, job " + job.id() + ", has removed "
                    + end.done() + " of " + end.total() + ". " + end.note()).strip());
        }
    }
}
