// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.fleet.queues.SessionGroup;
import io.github.backstop.fleet.queues.TrashAccess;
import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.TransferResult;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The calls with which one run of a job moves its messages. Only the job's thread makes them; any may close it. */
final class JobTransfers implements AutoCloseable {
    private final JobDefinition job;
    private final String operator;
    private final PortDirectory ports;
    private final Indexer indexer;
    private final SessionGroup sessions;
    private final Map<List<String>, PortRoute> routes = new HashMap<>();
    /** By queue manager and trash queue: how many more messages it is known to take. */
    private final Map<List<String>, Integer> room = new HashMap<>();
    private final Map<List<String>, String> baseNames = new HashMap<>();
    private final Map<String, Boolean> isFailureQueue = new HashMap<>();

    JobTransfers(JobDefinition job, String operator, JobContext context) {
        this.job = job;
        this.operator = operator;
        ports = context.ports();
        indexer = context.indexer();
        sessions = new SessionGroup(ports, job.perSecond());
    }

    QueueSession session(JobItem item) {
        return sessions.of(route(item));
    }

    PortRoute route(JobItem item) {
        return routes.computeIfAbsent(List.of(item.actor(), item.queueKey()),
                any -> ports.route(item.actor(), item.queueKey()));
    }

    /** 0.13.0 had no target behind a wrapped adapter. */
    private boolean goesToTrash(JobItem item) {
        return job.keepsMessages() && !item.target().isEmpty();
    }

    /**
     * Takes a place on the item's trash queue, or returns why that would refuse it. A refused put would raise the
     * message's BackoutCount, and on an input queue that can make a good message look like poison.
     */
    Optional<String> takeRoom(JobItem item) {
        if (!goesToTrash(item)) {
            return Optional.empty();
        }
        TrashAccess trash = session(item).trash();
        List<String> queue = trashOf(item);
        int left = room.getOrDefault(queue, 0);
        if (left <= 0) {
            left = trash.room(item.target());
        }
        room.put(queue, left - 1);
        String problem = left > 0 ? "" : trash.problem(item.target());
        return problem.isEmpty() ? Optional.empty() : Optional.of("queue " + item.target() + ": " + problem);
    }

    /**
     * Returns the first items, as far as one call can take them. The first has taken its room on a trash queue.
     *
     * @param mayFollow whether the job would send an item right after the first
     */
    List<JobItem> together(List<JobItem> items, Predicate<JobItem> mayFollow) {
        JobItem first = items.get(0);
        if (items.size() == 1 || route(first).wrapped()) {
            return List.of(first);
        }
        int count = 1;
        while (count < items.size() && isAlike(first, items.get(count)) && mayFollow.test(items.get(count))
                && takeKnownRoom(items.get(count))) {
            count++;
        }
        return items.subList(0, count);
    }

    /** The adapter knows only its own server's ports, and nobody knows the stopped ones of another journal. */
    private boolean mayWaitForAPort(JobItem item) {
        UnaryOperator<String> baseName = name ->
                baseNames.computeIfAbsent(List.of(item.queueKey(), name), any -> session(item).baseName(name));
        if (ports.mayBeInput(item.queue(), baseName)) {
            return true;
        } else if (job.action() == Action.REDRIVE || TrashQueues.mayBeNamed(item.source())) {
            return false;
        }
        return !isFailureQueue.computeIfAbsent(item.queueKey(), key ->
                indexer.queues().stream().anyMatch(tracked -> tracked.queue().key().equals(key))
                        || FailureQueue.of(List.of(session(item).describe(route(item)))).stream()
                                .anyMatch(queue -> queue.key().equals(key)));
    }

    private boolean isAlike(JobItem first, JobItem item) {
        boolean sameQueue = item.actor().equals(first.actor()) && item.queueKey().equals(first.queueKey())
                && item.source().equals(first.source());
        return sameQueue && goesToTrash(item) == goesToTrash(first)
                && item.descriptor().isPresent() == first.descriptor().isPresent();
    }

    /** Does not ask the queue, whose answer would leave out the messages of the same call. */
    private boolean takeKnownRoom(JobItem item) {
        return !goesToTrash(item) || room.merge(trashOf(item), -1, Integer::sum) >= 0;
    }

    private static List<String> trashOf(JobItem item) {
        return List.of(FailureQueue.queueManagerIdOf(item.queueKey()), item.target());
    }

    /** Takes what {@link #together} has returned. Returns the results of the first items, up to a refusal. */
    List<TransferResult> send(List<JobItem> items) {
        JobItem first = items.get(0);
        List<Descriptor> descriptors = List.of();
        if (goesToTrash(first) && first.descriptor().isEmpty()) { // they had gone before they could be described
            return Collections.nCopies(items.size(), new TransferResult(TransferResult.Status.GONE, ""));
        } else if (goesToTrash(first)) {
            descriptors = items.stream().map(item -> TrashMark.of(job.id(), item)).toList();
        } else if (job.action() == Action.UNDO) {
            descriptors = items.stream().flatMap(item -> item.descriptor().stream()).toList();
        }
        return session(first).transferAll(
                items.stream().map(item -> item.transfer(job.action(), job.dryRun(), operator)).toList(), descriptors,
                items.size() > 1 && !mayWaitForAPort(first));
    }

    /** Returns whether a call for this job may go through the journal's database to another server. */
    boolean mayBeRelayed() {
        return !ports.names().containsAll(job.actors());
    }

    /** Returns whether some server answers for each of the job's ports. A connect that has failed is tried again. */
    boolean reachAgain() {
        sessions.forgetFailures();
        return job.actors().stream().allMatch(ports::isReachable);
    }

    /** Its mark on the trash queue proves that an earlier run has moved it. */
    boolean isInTrash(JobItem item) {
        return goesToTrash(item) && session(item).trash()
                .descriptors(item.target(), List.of(Trash.messageId(item.name()))).stream()
                .anyMatch(message -> message.descriptor().feedback() == TrashMark.of(job.id(), item).feedback());
    }

    /** The port may wait at this message, and its page says what has become of the one that stopped it. */
    void tellPort(JobItem item) {
        if (job.total() > 1) {
            return;
        }
        String input = route(item).input();
        if (job.action() == Action.DELETE && item.source().equals(input)) {
            session(item).noteHandled(item.messageId(), "was deleted from queue " + input, operator);
        } else if (job.action() == Action.UNDO && item.target().equals(input)) {
            session(item).noteHandled(item.messageId(), "was brought back to the end of queue " + input, operator);
        } else if (job.isResend() && item.target().equals(input)) {
            session(item).noteHandled(item.messageId(), JobItem.resentText(item.source(), input), operator);
        }
    }

    @Override
    public void close() {
        sessions.close();
    }
}
