// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.NoTrashException;
import io.github.backstop.console.failures.QueueRange;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.text.RefusedRequestException;
import io.github.backstop.fleet.ports.MemberView;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueName;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.management.ContentFilter;
import io.github.backstop.port.management.ScannedMessage;
import io.github.backstop.port.message.MessagePlace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Stream;

/** Deletes of messages that are named by their queue, which need not be in the index. The request waits for the job. */
final class NamedDeletes {
    private final JobRunner runner;
    private final JobContext context;
    private final PortDirectory ports;
    private final LocalJobs local;
    private final TrashQueues trashQueues;

    /** Messages on one queue of one queue manager. */
    private record Found(PortQueues port, QueueName queue, List<String> names) {
    }

    NamedDeletes(JobRunner runner, JobContext context, LocalJobs local, TrashQueues trashQueues) {
        this.runner = runner;
        this.context = context;
        this.local = local;
        this.trashQueues = trashQueues;
        ports = context.ports();
    }

    JobStatus ofPort(String port, String placeName, String messageId, boolean permanently, Requester requester) {
        MessagePlace place = MessagePlace.of(placeName);
        requireDeployed(port);
        // The port knows which dead letters are its own, and refuses an id that several messages have.
        boolean listed = ports.port(port).readMessage(place.name(), messageId, 0) != null;
        List<Found> found = new ArrayList<>();
        String queue = "";
        for (PortRoute route : reachableRoutes(port)) {
            try (QueueSession session = ports.open(route, 0)) {
                PortQueues queues = session.describe(route);
                QueueName name = queueAt(place, queues);
                queue = name.name();
                if (listed) {
                    found.add(new Found(queues, name, route.wrapped() ? List.of(messageId)
                            : withId(session, queue, messageId)));
                }
            }
        }
        return run(only(found, queue, messageId), List.of(port), permanently, requester);
    }

    JobStatus fromQueue(QueueRange range, boolean permanently, Requester requester) {
        if (range.messageId().isEmpty() && range.most() == 0) {
            throw new PortRefusedException("delete needs a message id, or a limit");
        } else if (!range.messageId().isEmpty() && range.most() > 1) {
            throw new RefusedRequestException("%s has no effect with a message id", parameter("most"));
        }
        requireDeployed(range.port());
        PortRoute route = ports.route(range.port());
        if (route.wrapped()) {
            throw route.unsupported("Deleting from a queue by its name");
        }
        Found found;
        try (QueueSession session = ports.open(route, 0)) {
            found = new Found(session.describe(route), new QueueName(range.queue(), session.baseName(range.queue())),
                    range.messageId().isEmpty() ? first(session, range)
                            : withId(session, range.queue(), range.messageId()));
        }
        // The messages may be any application's, so the job counts as one of no known port too.
        return run(range.messageId().isEmpty() ? found : only(List.of(found), range.queue(), range.messageId()),
                List.of("", range.port()), permanently, requester);
    }

    private void requireDeployed(String port) {
        try {
            ports.requirePort(port);
        } catch (NoSuchElementException missing) {
            throw new NoSuchPortException(port);
        }
    }

    /** A member of a group that is down must not keep a message on another from being deleted. */
    private List<PortRoute> reachableRoutes(String port) {
        List<String> silent = ports.members(port).stream().filter(member -> !member.unanswered().isEmpty())
                .map(MemberView::queueManagerId).toList();
        return ports.routes(port).stream().filter(route -> route.member().isEmpty() || !silent.contains(route.member()))
                .toList();
    }

    private static QueueName queueAt(MessagePlace place, PortQueues port) {
        Optional<QueueName> backout = port.backout().stream().findFirst();
        Optional<QueueName> queue = switch (place) {
            case INPUT -> Optional.of(port.input());
            case BACKOUT -> backout;
            // behind a wrapped adapter, a queue that is both is known as the backout queue
            case DEAD_LETTER -> port.deadLetter().or(() -> backout.filter(any -> port.route().wrapped()));
        };
        return queue.orElseThrow(() -> new PortRefusedException("Port " + port.port() + " has no queue at " + place
                + ". " + port.problem()));
    }

    static List<String> withId(QueueSession session, String queue, String id) {
        return session.names(queue, Trash.messageId(id)).stream()
                .filter(name -> !id.contains("-") || name.equalsIgnoreCase(id)).toList();
    }

    static List<String> first(QueueSession session, QueueRange range) {
        int most = Math.min(range.most() == 0 ? Integer.MAX_VALUE : range.most(), session.depth(range.queue()));
        return Stream.generate(() -> session.scan(range.queue(), ContentFilter.NONE))
                .takeWhile(batch -> !batch.isEmpty()).flatMap(List::stream).limit(most).map(ScannedMessage::name)
                .toList();
    }

    private static Found only(List<Found> found, String queue, String id) {
        List<String> names = found.stream().flatMap(one -> one.names().stream()).toList();
        if (names.size() > 1) {
            throw new PortRefusedException(names.size() + " messages on queue " + queue + " have the id " + id
                    + ". Choose one: " + String.join(", ", names.subList(0, Math.min(names.size(), 10))));
        }
        return found.stream().filter(one -> !one.names().isEmpty()).findFirst()
                .orElseThrow(() -> new PortRefusedException("Message " + id + " was not deleted: " + notOn(queue)));
    }

    private static String notOn(String queue) {
        return "it is not on queue " + queue + ", or another consumer has it locked";
    }

    /** It takes none of the places for jobs, because a message that stops a port cannot wait for a slow resend. */
    private JobStatus run(Found found, List<String> owners, boolean permanently, Requester requester) {
        PortQueues port = found.port();
        String trash = permanently ? "" : trashQueues.of(port, found.queue().name());
        String key = FailureQueue.of(List.of(port)).stream().filter(queue -> queue.name().equals(found.queue().base()))
                .map(FailureQueue::key).findFirst()
                .orElse(FailureQueue.key(found.queue().base(), port.queueManagerId()));
        List<JobItem> items = new ArrayList<>();
        for (String name : found.names()) {
            items.add(new JobItem(items.size(), name, port.route().wrapped() ? name : Trash.messageId(name), "",
                    port.port(), port.port(), key, found.queue().base(), found.queue().name(), trash, "", 0));
        }
        JobDefinition job = JobDefinition.ofAll(Action.DELETE, requester.name(), items, context.indexer().now())
                .keeping(permanently ? Duration.ZERO : TrashQueues.period()).ofPorts(owners);
        JobPosition start = JobPosition.start(0);
        JobStatus end = local.startAndAwait(job, start, runner.store(job, start, items));
        requireDone(end, found.queue().name(), permanently);
        return end;
    }

    private static void requireDone(JobStatus job, String queue, boolean permanently) {
        if (job.complete()) {
            return;
        }
        String result = "Job " + job.id() + " has deleted " + job.done() + " of " + Counted.messages(job.total());
        if (job.state() == JobState.RUNNING) {
            throw new PortRefusedException(result + ", and is still running. Follow or cancel it under Jobs.");
        } else if (job.refused() > 0 && !permanently) {
            throw new NoTrashException(result + ". " + job.note() + ".");
        }
        throw new PortRefusedException(result + ". "
                + (job.note().isEmpty() && job.gone() > 0 ? "For the rest, " + notOn(queue) + "." : job.note()));
    }
}
