// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Names some messages of a job by its audit, which outlasts the job's own list. Guarded by {@code known}. */
final class JobMessages {
    private static final int MOST_NAMED = 5;
    /** Leaves room for the entries that name no message, such as the job's end. */
    private static final int MOST_READ = 20;
    private static final int MOST_KNOWN = 200;
    /** An edit's outcome reaches the audit after its job has ended. */
    private static final Duration AUDIT_DELAY = Duration.ofSeconds(10);

    /** Of jobs that are done, because the list of jobs refreshes itself. */
    private final Map<String, List<JournalEntry>> known = new LinkedHashMap<>();

    /** Returns an entry for each of the last messages; none while the journal is unavailable. */
    List<JournalEntry> of(JobStatus job, Journal journal) {
        synchronized (known) {
            if (job.dryRun() || known.containsKey(job.id())) {
                return known.getOrDefault(job.id(), List.of());
            }
        }
        List<JournalEntry> entries;
        try {
            entries = journal.history(HistoryQuery.latest(MOST_READ).job(job.id()).kinds(JournalEntry.Kind.ACTION))
                    .stream().filter(entry -> !entry.messageId().isEmpty()).limit(MOST_NAMED).toList();
        } catch (JournalUnavailableException down) {
            return List.of(); // A running job must stay within reach of a cancel.
        }
        if (job.state() == JobState.DONE && job.ended().filter(Instant.now().minus(AUDIT_DELAY)::isAfter).isPresent()) {
            synchronized (known) {
                known.keySet().removeIf(oldest -> known.size() >= MOST_KNOWN);
                known.put(job.id(), entries);
            }
        }
        return entries;
    }
}
