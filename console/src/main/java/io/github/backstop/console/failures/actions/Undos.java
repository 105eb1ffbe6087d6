// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.fleet.journal.OperatorAction;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import java.util.List;
import java.util.Optional;

/** Starts the jobs that bring deleted messages back. The trash queue says what is left, so any can be repeated. */
final class Undos {
    private final JobContext context;
    private final StoredFollowUps followUps;
    private final LocalJobs local;
    private final Trash trash;

    Undos(JobContext context, StoredJobs stored, LocalJobs local, Trash trash) {
        this.context = context;
        this.local = local;
        this.trash = trash;
        followUps = new StoredFollowUps(context.journal().database(), stored);
    }

    JobStatus ofAll(StoredJobs.Job delete, String operator) {
        requireUndoable(delete);
        local.requireRoom();
        local.requirePorts(delete.definition());
        try (ItemFile found = trash.toRestore(delete, context.indexer())) {
            return start(delete, JobItem.numbered(found), operator);
        }
    }

    private JobStatus start(StoredJobs.Job delete, List<JobItem> items, String operator) {
        if (items.isEmpty()) {
            String undone = " It was already undone, by job " + delete.followUps().undoneBy() + ".";
            throw new PortRefusedException(("No message of job " + delete.id() + " is on the trash queue, so it cannot "
                    + "be undone." + (delete.isUndone() ? undone : "") + ' ' + unseen(delete, items)).strip());
        }
        // The answer comes before the job has reached them.
        long doubtful = items.stream().filter(item -> !item.refusal().isEmpty()).count();
        String leftOut = doubtful == 0 ? "" : "This undo leaves " + Counted.messages(doubtful) + " on the trash queue.";
        JobDefinition job = JobDefinition.ofAll(Action.UNDO, operator, items, context.indexer().now())
                .ofPorts(delete.definition().ports()).noting((leftOut + ' ' + unseen(delete, items)).strip(), "");
        JobStatus undo = local.start(job, JobPosition.start(0), store(delete, Optional.empty(), job, items));
        context.journal().audit(new OperatorAction(operator, "", delete.id(), "undid the delete with job " + job.id(),
                List.of()));
        return undo;
    }

    /** It takes none of the places for jobs, and returns when it has ended. The delete's other messages are purged. */
    JobStatus ofOne(DeletedMessages.Found message, String operator) {
        StoredJobs.Job delete = message.job();
        requireUndoable(delete);
        local.requirePorts(delete.definition());
        List<JobItem> items = JobItem.numbered(List.of(message.item()));
        JobDefinition job = JobDefinition.ofAll(Action.UNDO, operator, items, context.indexer().now())
                .ofPorts(message.port().isEmpty() ? delete.definition().ports() : List.of(message.port()));
        return local.startAndAwait(job, JobPosition.start(0),
                store(delete, Optional.of(message.item().number()), job, items));
    }

    private static void requireUndoable(StoredJobs.Job job) {
        if (job.definition().action() != Action.DELETE || job.position().keptUntil().isEmpty()) {
            throw new PortRefusedException("Job " + job.id() + " cannot be undone. Only a delete can, and only while "
                    + "its messages are kept on the trash queue.");
        } else if (job.position().state() == JobState.RUNNING) {
            throw new PortRefusedException("Job " + job.id() + " is running. Cancel it first.");
        } else if (job.followUps().running()) {
            throw overtaken(job);
        }
    }

    private static String unseen(StoredJobs.Job delete, List<JobItem> found) {
        int unseen = delete.mayKeep() - found.size();
        return unseen <= 0 ? "" : "The trash queue does not show " + Counted.messages(unseen) + " that the job may "
                + "have put there. If an interrupted job still has one locked, repeat the undo later.";
    }

    private StoredJobLog store(StoredJobs.Job delete, Optional<Integer> onlyItem, JobDefinition undo,
            List<JobItem> items) {
        return followUps.create(delete, onlyItem, undo, items).orElseThrow(() -> overtaken(delete));
    }

    private static PortRefusedException overtaken(StoredJobs.Job delete) {
        return new PortRefusedException("Another job is working on the messages of job " + delete.id()
                + ". Try again when it has ended.");
    }
}
