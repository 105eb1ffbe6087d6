// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.NoTrashException;
import io.github.backstop.console.failures.QueueRange;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.query.Selector;
import io.github.backstop.console.text.RefusedRequestException;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageVerb;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Jobs on {@link NamedMessages}. The request waits for the job, and is refused unless that has done its work. */
final class NamedJobs {
    private final JobRunner runner;
    private final JobContext context;
    private final PortDirectory ports;
    private final LocalJobs local;
    private final TrashQueues trashQueues;
    private final OwnOrigin origin;

    NamedJobs(JobRunner runner, JobContext context, LocalJobs local, TrashQueues trashQueues, Selector selector) {
        this.runner = runner;
        this.context = context;
        this.local = local;
        this.trashQueues = trashQueues;
        ports = context.ports();
        origin = new OwnOrigin(context, selector);
    }

    JobStatus deleteOfPort(String port, String place, String messageId, boolean permanently, Requester requester) {
        return delete(NamedMessages.ofPort(ports, port, MessagePlace.of(place), messageId, "deleted"), List.of(port),
                permanently, requester);
    }

    JobStatus deleteFromQueue(QueueRange range, boolean permanently, Requester requester) {
        if (range.messageId().isEmpty() && range.most() == 0) {
            throw new PortRefusedException("delete needs a message id, or a limit");
        } else if (!range.messageId().isEmpty() && range.most() > 1) {
            throw new RefusedRequestException("%s has no effect with a message id", parameter("most"));
        }
        return delete(NamedMessages.in(ports, range, "deleted"), ownersOf(range), permanently, requester);
    }

    /** The messages may be any application's, so the job counts as one of no known port too. */
    private static List<String> ownersOf(QueueRange range) {
        return List.of("", range.port());
    }

    private JobStatus delete(NamedMessages found, List<String> owners, boolean permanently, Requester requester) {
        JobStatus end = run(found, permanently ? "" : trashQueues.of(found.port(), found.queue().name()),
                items -> define(Action.DELETE, items, owners, requester)
                        .keeping(permanently ? Duration.ZERO : TrashQueues.period()));
        if (end.state() != JobState.RUNNING && end.refused() > 0 && !permanently) {
            throw new NoTrashException(progress(end, "deleted") + ". " + end.note() + ".");
        } else if (!end.complete()) {
            throw unfinished(end, found, "deleted");
        }
        return end;
    }

    JobStatus moveFromQueue(QueueRange range, String target, Requester requester) {
        if (target.contains("@")) { // in a job's target, it would start the name of a queue manager
            throw new PortRefusedException("queue " + target + ": an MQ name cannot contain '@'");
        }
        trashQueues.refuseAsTarget(target);
        NamedMessages found = NamedMessages.in(ports, range, "moved");
        JobStatus end = run(found, target, items -> define(Action.MOVE, items, ownersOf(range), requester));
        // The queue may have consumers, so only a message that was asked for by its id is missed.
        boolean tookTheRest = range.messageId().isEmpty() && end.state() == JobState.DONE
                && end.done() + end.gone() == end.total();
        if (!end.complete() && !tookTheRest) {
            throw unfinished(end, found, "moved");
        }
        return end;
    }

    String resendOfPort(String port, String placeName, String messageId, Requester requester) {
        MessagePlace place = MessagePlace.of(placeName);
        MessageVerb.RESEND.check(place);
        NamedMessages found = NamedMessages.ofPort(ports, port, place, messageId, "resent");
        origin.require(found, place, requester);
        String input = found.port().input().name();
        JobStatus end = run(found, input, items -> define(Action.RESEND, items, List.of(port), requester));
        if (!end.complete()) {
            throw unfinished(end, found, "resent");
        }
        return "message " + messageId + " " + JobItem.resentText(found.queue().name(), input)
                + (found.port().route().wrapped() ? ", as a copy with an id of its own" : "");
    }

    private JobDefinition define(Action action, List<JobItem> items, List<String> owners, Requester requester) {
        return JobDefinition.ofAll(action, requester.name(), items, context.indexer().now()).ofPorts(owners);
    }

    /** It takes none of the places for jobs, because a message that stops a port cannot wait for a slow resend. */
    private JobStatus run(NamedMessages found, String target, Function<List<JobItem>, JobDefinition> definition) {
        try (ItemFile items = found.items(context, target)) {
            JobDefinition job = definition.apply(items);
            JobPosition start = JobPosition.start(0);
            return local.startAndAwait(job, start, runner.store(job, start, items));
        }
    }

    private static String progress(JobStatus job, String done) {
        return "Job " + job.id() + " has " + done + " " + job.done() + " of " + Counted.messages(job.total());
    }

    private static PortRefusedException unfinished(JobStatus job, NamedMessages found, String done) {
        if (job.state() == JobState.RUNNING) {
            return new PortRefusedException(progress(job, done)
                    + ", and is still running. Follow or cancel it under Jobs.");
        }
        return new PortRefusedException(progress(job, done) + ". " + (job.note().isEmpty() && job.gone() > 0
                ? "For the rest, " + NamedMessages.notOn(found.queue().name()) + "." : job.note()));
    }
}
