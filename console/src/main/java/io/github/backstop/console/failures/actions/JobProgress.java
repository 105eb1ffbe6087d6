// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobPlan;
import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.Requester;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** A job's counters. Guarded by this. */
final class JobProgress {
    private final String id = UUID.randomUUID().toString();
    private final JobRequest request;
    private final Requester requester;
    private final JobPlan plan;
    private final Instant started;
    private JobState state = JobState.RUNNING;
    private int done;
    private int gone;
    private int refused;
    private String refusal = "";
    private String note = "";
    private Optional<Instant> ended = Optional.empty();

    JobProgress(JobRequest request, Requester requester, JobPlan plan, int missing, Instant started) {
        this.request = request;
        this.requester = requester;
        this.plan = plan;
        this.started = started;
        gone = missing;
    }

    JobRequest request() {
        return request;
    }

    Requester requester() {
        return requester;
    }

    synchronized void done() {
        done++;
    }

    synchronized void gone() {
        gone++;
    }

    synchronized void refused(String messageId, String why) {
        refused++;
        refusal = "Message " + messageId + " was refused: " + why;
    }

    synchronized void note(String text) {
        note = text;
    }

    synchronized void end(JobState how, Instant now) {
        state = how;
        ended = Optional.of(now);
    }

    synchronized String summary() {
        return "%d of %d done, %d gone, %d refused. %s".formatted(done, plan.count(), gone, refused, note).strip();
    }

    synchronized JobStatus status() {
        return new JobStatus(id, request.action(), request.dryRun(), requester.name(), state, plan.count(), done, gone,
                refused, plan.targets(), (note + ' ' + refusal).strip(), started, ended);
    }
}
