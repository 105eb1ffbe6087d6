// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.queues.Action;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The progress of a bulk job.
 *
 * @param done    messages resent, moved or deleted; in a dry run, those that would be
 * @param gone    messages that were not found: they had left their queue, or another program had them locked
 * @param refused messages that stay where they were
 * @param targets planned message count by target queue
 * @param note    why the job waits, stopped or failed, or the last refusal
 * @param processed   resent messages that a consumer took without a failure
 * @param failedAgain resent messages with another failed delivery
 * @param waiting     the other resent messages, when the job last looked
 * @param server      that runs the job, or last ran it
 * @param ports       where its messages failed; an empty name stands for messages of no known port
 * @param undoUntil   present while a delete can be undone
 * @param keptUntil   present until the messages of a delete, or the original of an edit, are purged
 * @param undoneBy    the latest job that was to undo this delete; usually empty
 * @param complete    whether it has ended, has acted on each of its messages, and has left nothing out
 * @param confirm     of a dry run: the code that confirms exactly its messages
 * @param checkedAt of a resend: when it last looked what has become of its messages
 * @param inDoubt   messages that an interrupted run may or may not have handled
 */
public record JobStatus(String id, Action action, boolean dryRun, String operator, JobState state,
        int total, int done, int gone, int refused, Map<String, Integer> targets, String note, Instant started,
        Optional<Instant> ended, int processed, int failedAgain, int waiting, String server, List<String> ports,
        boolean resumable, Optional<Instant> undoUntil, Optional<Instant> keptUntil, String undoneBy, boolean complete,
        String confirm, Optional<Instant> checkedAt, int inDoubt) {

    /** Returns this edit with what has become of its message. With neither, that still waits. */
    public JobStatus withOutcome(boolean wasProcessed, boolean hasFailedAgain, Instant checked) {
        return new JobStatus(id, action, dryRun, operator, state, total, done, gone, refused, targets, note, started,
                ended, wasProcessed ? 1 : 0, hasFailedAgain ? 1 : 0, wasProcessed || hasFailedAgain ? 0 : 1, server,
                ports, resumable, undoUntil, keptUntil, undoneBy, complete, confirm, Optional.of(checked), inDoubt);
    }
}
