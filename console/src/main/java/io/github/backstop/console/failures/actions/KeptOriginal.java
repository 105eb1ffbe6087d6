// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.NoTrashException;
import io.github.backstop.console.text.Refusals;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import java.util.List;
import java.util.Optional;

/**
 * The job that keeps the original of an edit. It is stored before the edit, so that the original is purged even if the
 * server dies, and it is stored as ended, because no other server could go on with it.
 */
final class KeptOriginal {
    private static final String IN_DOUBT = "The edit was interrupted. If it took place, its original is kept.";

    private final SharedDatabase database;
    private final StoredJobs stored;
    private final JobItem item;
    private final JobDefinition job;

    /** @param original its target is the trash queue */
    KeptOriginal(JobContext context, JobItem original, Transfer edit) {
        database = context.journal().database();
        stored = new StoredJobs(database);
        item = original;
        job = JobDefinition.ofAll(Action.EDIT, edit.operator(), List.of(item), context.indexer().now())
                .keeping(TrashQueues.period()).sendingTo(edit.target()
                        + (edit.targetManager().isEmpty() ? "" : "@" + edit.targetManager()));
    }

    String job() {
        return job.id();
    }

    TransferResult edit(QueueSession session, Transfer edit, byte[] body) {
        List<JobItem> items = TrashMark.describe(List.of(item), any -> session);
        if (items.get(0).descriptor().isEmpty()) {
            return new TransferResult(TransferResult.Status.GONE, "");
        }
        StoredJobLog log = create(items);
        TransferResult result;
        try {
            result = session.trash().editAndKeep(edit, body, item.target(), TrashMark.of(job.id(), item));
        } catch (PortRefusedException e) {
            // If only the reply to the commit was lost, the message has left.
            if (isUntouched(session)) {
                conclude(log, false);
            }
            throw e;
        }
        conclude(log, result.status() == TransferResult.Status.DONE);
        if (Refusals.comesFrom(result.reason(), item.target())) {
            throw new NoTrashException("The message is unchanged: "
                    + TrashQueues.withCure(item.target(), result.reason()) + ".");
        }
        return result;
    }

    private boolean isUntouched(QueueSession session) {
        try {
            return session.seek(item.source(), item.name());
        } catch (PortRefusedException unknown) {
            return false;
        }
    }

    private StoredJobLog create(List<JobItem> items) {
        try {
            return database.transaction(connection -> {
                StoredJobLog log = stored.create(connection, job, JobPosition.start(0), items);
                log.place(connection, position(false));
                return log;
            });
        } catch (JournalUnavailableException down) {
            throw TrashQueues.withoutJournal();
        }
    }

    private void conclude(StoredJobLog log, boolean edited) {
        try {
            if (!edited) {
                stored.remove(job.id());
                return;
            }
            database.transaction(connection -> {
                log.place(connection, position(true));
                return log;
            });
        } catch (JournalUnavailableException down) {
            // The job stays in doubt. The operator gets the true result all the same.
        }
    }

    private JobPosition position(boolean done) {
        return new JobPosition(done ? JobState.DONE : JobState.FAILED, done ? 1 : 0, 0, 0, done ? 0 : 1, 0, 0,
                done ? "" : IN_DOUBT, "", Optional.of(job.started()), Optional.of(job.started().plus(job.keep())), 1, 1,
                0);
    }
}
