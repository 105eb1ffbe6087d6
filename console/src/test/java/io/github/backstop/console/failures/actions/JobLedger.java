// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import static io.github.backstop.console.failures.actions.SimulatedQueueManager.TRASH;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.actions.SimulatedQueueManager.Message;
import io.github.backstop.console.failures.actions.SimulatedQueueManager.Move;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the operators asked for, and what really happened to each message. A message may vanish only by a permanent
 * delete that nobody has cancelled, or by a purge that was due. Each request has an operator of its own, whose name
 * tells which request a transfer belongs to.
 */
final class JobLedger {
    private static final String PURGER = "Backstop";
    private static final long NEVER = Long.MAX_VALUE;
    private static final long KEPT = Duration.ofHours(72).toMillis();
    /** A server hears of a cancel within this time, or stops because it has heard nothing. */
    private static final long LEASE = StoredJobs.LEASE.toMillis();

    /** An operator's request for a job. Its times are those of the simulation. */
    static final class Request {
        final String operator;
        final long askedAt;
        final Set<VirtualTime.Process> askedServers = new HashSet<>();
        boolean permanent;
        /** For an undo, its delete. */
        Request undoes;
        /** Empty if it is for all messages. */
        Optional<Message> only = Optional.empty();
        long acceptedAt = NEVER;
        long cancelledFrom = NEVER;
        /** Whether a restore may have taken some of the job's record. */
        boolean rolledBack;
        /** A cancel that overlaps a resume may have come first. */
        int resumes;
        int resuming;
        int moved;
        /** By a call that outlasted the lease, and so cannot be in any count. */
        int movedLate;

        private Request(String operator, long askedAt) {
            this.operator = operator;
            this.askedAt = askedAt;
        }
    }

    /** A call of the adapter. Once it has begun, nothing can hold it back. */
    record Call(Request request, VirtualTime.Process server, String session, long began) {
    }

    private record Kept(Request delete, long since) {
    }

    private final VirtualTime time;
    private final SimulatedQueueManager queues;
    private final Map<String, Request> requests = new LinkedHashMap<>();
    private final Map<Message, Kept> kept = new HashMap<>();
    private final Set<List<Object>> refusals = new HashSet<>();
    private final Set<String> violations = new LinkedHashSet<>();
    private final List<String> story = new ArrayList<>();

    JobLedger(VirtualTime time, SimulatedQueueManager queues) {
        this.time = time;
        this.queues = queues;
        requests.put(PURGER, new Request(PURGER, 0));
    }

    Request newRequest() {
        Request request = new Request("operator " + requests.size(), time.millis());
        requests.put(request.operator, request);
        return request;
    }

    Request requestOf(JobStatus job) {
        return requests.get(job.operator());
    }

    Request deleteOf(Message message) {
        return kept.get(message).delete();
    }

    boolean hasUndo(Request delete) {
        return requests.values().stream().anyMatch(request -> request.undoes == delete);
    }

    Call call(String operator, VirtualTime.Process server, String session) {
        return new Call(requests.get(operator), server, session, time.millis());
    }

    void cancelled(Request request, JobStatus answer) {
        request.cancelledFrom = Math.min(request.cancelledFrom,
                time.millis() + (answer.state() == JobState.CANCELLED ? 0 : LEASE));
    }

    /** No server can know what only the lost part of the journal had. */
    void restored(long backupTakenAt) {
        note("the journal is restored");
        for (Request request : requests.values()) {
            request.rolledBack = true;
            if (request.acceptedAt >= backupTakenAt) {
                request.acceptedAt = NEVER;
            }
            if (request.cancelledFrom > time.millis()) {
                request.cancelledFrom = NEVER;
            }
        }
    }

    /** Each refusal has raised a message's backout count. */
    void refused(Call call, String target) {
        require(refusals.add(List.of(call.server(), call.session(), target)),
                "a job went on after " + target + " had refused a message");
    }

    void committed(Call call, Move move) {
        Request request = call.request();
        Message message = move.message();
        note(request.operator + " on " + call.server().name + " takes " + message + " from " + message.queue + " to "
                + (move.target().isEmpty() ? "nowhere" : move.target()));
        request.moved++;
        request.movedLate += time.millis() - call.began() >= LEASE / 2 ? 1 : 0;
        Kept before = kept.remove(message);
        if (move.target().equals(TRASH)) {
            kept.put(message, new Kept(request, time.millis()));
        } else if (!move.target().isEmpty()) {
            require(before == null || before.delete() == request.undoes, "an undo took another delete's message");
            require(move.descriptor().equals(message.original), "a message came back with another descriptor");
        } else if (request.operator.equals(PURGER)) {
            checkPurge(call, message, before);
        } else {
            require(request.permanent, "a message vanished without a permanent delete");
            require(call.began() <= request.cancelledFrom, "a cancelled delete destroyed a message");
            require(request.askedServers.contains(call.server()), "a server resumed a permanent delete by itself");
        }
    }

    private void checkPurge(Call call, Message message, Kept before) {
        if (before == null) {
            require(false, "a purge destroyed a message that was not in the trash");
            return;
        }
        require(call.began() >= before.delete().askedAt + KEPT, "a message was purged before its time");
        require(requests.values().stream().noneMatch(undo -> undo.undoes == before.delete()
                && undo.acceptedAt < call.began() && isFor(undo, message)), "a message was purged after its undo");
    }

    private static boolean isFor(Request undo, Message message) {
        return undo.only.orElse(message) == message;
    }

    void checkCounts(List<JobStatus> jobs) {
        int purged = 0;
        for (JobStatus job : jobs) {
            Request request = requestOf(job);
            require(job.done() + job.gone() + job.refused() + job.inDoubt() <= job.total(),
                    "a job counts more messages than it has");
            if (request.operator.equals(PURGER)) {
                purged += job.done();
                continue;
            }
            require(job.done() <= request.moved, "a job counts a message as done that it has not moved");
            if (job.state() != JobState.RUNNING && !request.rolledBack) {
                require(request.moved <= job.done() + job.inDoubt() + request.movedLate,
                        "a job has moved more messages than it admits");
            }
            if (job.complete() && request.undoes != null && !request.undoes.rolledBack) {
                require(kept.entrySet().stream().noneMatch(left -> left.getValue().delete() == request.undoes
                        && left.getValue().since() < request.askedAt && isFor(request, left.getKey())),
                        "an undo is complete, and has left a message in the trash");
            }
        }
        require(purged <= requests.get(PURGER).moved, "a purge counts a message as done that it has not removed");
    }

    /** Call it when every undo has been repeated, and every purge is overdue. */
    void checkTrashIsEmpty() {
        for (Message message : queues.all(TRASH)) {
            Request delete = kept.get(message).delete();
            require(delete.rolledBack, hasUndo(delete) ? "an undo cannot be repeated, though it has left a message"
                    : "a message is never purged");
        }
    }

    void require(boolean rule, String violation) {
        if (!rule && violations.add(violation)) {
            note("VIOLATION: " + violation);
        }
    }

    void note(String event) {
        story.add(time.millis() + " ms: " + event);
    }

    Set<String> violations() {
        return violations;
    }

    List<String> story() {
        return story;
    }
}
