// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.util.List;

/** Resends, moves and deletes failed messages, each in its own unit of work. Only operators may. Thread safe. */
public interface BulkJobs {
    /** Returns what a job would do, from the index alone: for the page that asks for confirmation or a target. */
    JobPlan plan(JobRequest request, Requester requester);

    /** Fixes the set of messages and starts to work through it in the background. */
    JobStatus start(JobRequest request, Requester requester);

    JobStatus status(String jobId);

    /** Returns this server's running and recent jobs, newest first. */
    List<JobStatus> list();

    /** Ends a job after its current message. */
    JobStatus cancel(String jobId, Requester requester);

    /** Returns whether the system property {@code backstop.messages.edit} is true. */
    boolean isEditEnabled();

    /**
     * Replaces a message's body and resends it in one unit of work. {@link MessageContent#encode} converts text.
     *
     * @param target required if the origin is unknown, else empty
     * @return the queue that it went to
     */
    String editAndResend(String id, byte[] body, String target, Requester requester);
}
