// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.fleet.queues.SessionGroup;
import io.github.backstop.fleet.queues.TrashAccess;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls with which one run of a job moves its messages. Only the job's thread makes them; any may close it. */
final class JobTransfers implements AutoCloseable {
    private final JobDefinition job;
    private final String operator;
    private final PortDirectory ports;
    private final SessionGroup sessions;
    private final Map<List<String>, PortRoute> routes = new HashMap<>();
    /** By queue manager and trash queue: how many more messages it is known to take. */
    private final Map<List<String>, Integer> room = new HashMap<>();

    JobTransfers(JobDefinition job, String operator, PortDirectory ports) {
        this.job = job;
        this.operator = operator;
        this.ports = ports;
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
        List<String> queue = List.of(FailureQueue.queueManagerIdOf(item.queueKey()), item.target());
        int left = room.getOrDefault(queue, 0);
        if (left <= 0) {
            left = trash.problem(item.target()).isEmpty() ? 1 : 0;
        }
        room.put(queue, left - 1);
        String problem = left > 0 ? "" : trash.problem(item.target());
        return problem.isEmpty() ? Optional.empty() : Optional.of("queue " + item.target() + ": " + problem);
    }

    TransferResult send(JobItem item) {
        QueueSession session = session(item);
        Transfer transfer = item.transfer(job.action(), job.dryRun(), operator);
        if (job.action() == Action.UNDO && item.descriptor().isPresent()) {
            return session.trash().moveAs(transfer, item.descriptor().get());
        } else if (!goesToTrash(item)) {
            return session.transfer(transfer);
        }
        return item.descriptor().isPresent() ? session.trash().moveAs(transfer, TrashMark.of(job.id(), item))
                : new TransferResult(TransferResult.Status.GONE, "");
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
        }
    }

    @Override
    public void close() {
        sessions.close();
    }
}
