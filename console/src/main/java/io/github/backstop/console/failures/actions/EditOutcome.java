// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalEntry.Kind;
import io.github.backstop.fleet.queues.Action;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An edit's job ends with its put, so it takes what became of the message from that message's history. */
final class EditOutcome {

    private EditOutcome() {
    }

    /** Returns any other job as it is. */
    static JobStatus of(JobStatus job, Journal journal, Instant now) {
        if (job.action() != Action.EDIT || job.done() == 0) {
            return job;
        }
        Optional<JournalEntry> edit = journal.history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT).job(job.id())
                .kinds(Kind.MOVE)).stream().reduce((later, earlier) -> earlier);
        if (edit.isEmpty()) {
            return job;
        }
        List<JournalEntry> since = journal.history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT)
                .messageId(edit.get().messageId()).kinds(Kind.FAILURE, Kind.COMMIT)
                .between(Optional.of(edit.get().at()), Optional.empty()));
        boolean failed = since.stream().anyMatch(entry -> entry.kind() == Kind.FAILURE);
        return job.withOutcome(!failed && !since.isEmpty(), failed, now);
    }
}
