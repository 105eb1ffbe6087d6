// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.console.deadletters.RedriveWish;
import io.github.backstop.fleet.queues.MessageContent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Resends, moves and deletes failed messages. Only operators may. Thread safe. */
public interface BulkJobs {
    /** Returns what a job would do, from the index alone: for the page that asks for confirmation or a target. */
    JobPlan plan(JobRequest request, Requester requester);

    /** Returns the messages that an export would take. */
    Preview preview(Selection selection, Requester requester);

    /** Fixes the set of messages and starts to work through it in the background. */
    JobStatus start(JobRequest request, Requester requester);

    /** The same, and shows the caller the messages of the job, which a second search might not find again. */
    JobStatus start(JobRequest request, Requester requester, Consumer<Preview> started);

    /** Starts a job that sends dead letters to the queues in their headers, as the port's user: one at a time. */
    JobStatus redrive(String port, RedriveWish wish, Requester requester);

    /**
     * Deletes one message that a port lists, and returns the job once it is done. Throws if it is not.
     *
     * @param place INPUT, BACKOUT or DEAD_LETTER; empty for the first
     */
    JobStatus deleteOfPort(String port, String place, String messageId, boolean permanently, Requester requester);

    /** The same for the first messages of any queue, or for the one with an id. */
    JobStatus deleteFromQueue(QueueRange range, boolean permanently, Requester requester);

    /** As {@link #deleteOfPort}, but returns the message to the port's queue, if that is its origin. Says so. */
    String resendOfPort(String port, String place, String messageId, Requester requester);

    /** As {@link #deleteFromQueue}, but moves the messages unchanged. A range may lose some to consumers. */
    JobStatus moveFromQueue(QueueRange range, String target, Requester requester);

    /** Refuses work on a trash queue that would reach a message which no job of this journal keeps there. */
    void requireOwnTrash(QueueRange range);

    JobStatus status(String jobId);

    /** Returns the running and recent jobs of all servers, newest first. */
    RecentJobs recent();

    /** Ends a job after its current batch. */
    JobStatus cancel(String jobId, Requester requester);

    /** Goes on, on this server, with the messages that a job has not reached. */
    JobStatus resume(String jobId, Requester requester);

    /** Starts a job that moves a delete's messages from the trash queue back to where they were. */
    JobStatus undo(String jobId, Requester requester);

    /** Returns the delete whose latest undo this is, until its messages have left the trash. */
    Optional<JobStatus> undoneBy(String undoId);

    /** Brings one message back from the trash queue, and returns its job once that has ended. */
    JobStatus restore(String messageId, Requester requester);

    /** Returns whose messages with this id the trash may hold. */
    List<DeletedMessage.Owner> ownersOfDeleted(String messageId);

    /** Returns for how long a delete can be undone. */
    Duration undoPeriod();

    /** Returns whether the system property {@code backstop.messages.edit} is true. */
    boolean isEditEnabled();

    /**
     * Replaces a message's body and resends it in one unit of work. {@link MessageContent#encode} converts text.
     *
     * @param target      required if the origin is unknown, else empty
     * @param permanently whether the original is not kept on the trash queue
     */
    Edited editAndResend(String id, byte[] body, String target, boolean permanently, Requester requester);

    /**
     * @param target the queue that the edited message went to
     * @param job    that keeps the original; empty if none does
     */
    record Edited(String target, String job) {
    }
}
