// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.console.failures.NoTrashException;
import io.github.backstop.console.failures.index.TrackedQueue;
import io.github.backstop.console.text.Refusals;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.QueueName;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.failure.TrashName;
import io.github.backstop.port.status.SubscriptionQueues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Chooses the trash queue for a message, and refuses if that cannot be used. Settings are read at each use. */
final class TrashQueues {
    private static final String QUEUE = "backstop.messages.trashQueue";
    private static final String HOURS = "backstop.messages.trashHours";
    private static final String DEFAULT_HOURS = "72";

    private final JobContext context;
    private final StoredJobs stored;

    TrashQueues(JobContext context, StoredJobs stored) {
        this.context = context;
        this.stored = stored;
    }

    static Duration period() {
        String hours = ServerProperties.ofThisServer().get(HOURS).orElse(DEFAULT_HOURS).strip();
        if (!hours.matches("[1-9]\\d{0,3}")) {
            throw new PortRefusedException("The system property " + HOURS + " must be a number from 1 to 9999, but is '"
                    + hours + "'.");
        }
        return Duration.ofHours(Integer.parseInt(hours));
    }

    static NoTrashException withoutJournal() {
        return new NoTrashException("The trash queue cannot be used while the journal is unavailable: nothing could "
                + "bring a message back. Repair the journal; backstop journal shows its state.");
    }

    /** Adds the command that cures a refused put, if one does. The result has no full stop. */
    static String withCure(String trash, String refusal) {
        String attribute = Refusals.attributeForPut(refusal);
        return attribute.isEmpty() ? refusal : refusal + ". Run ALTER QLOCAL('" + trash + "') " + attribute
                + (attribute.endsWith("(n)") ? " with a higher limit" : "") + ", and try again";
    }

    /** Names the queue in a refusal, because the operator has named only a job. */
    static <T> T read(String trash, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (PortRefusedException e) {
            throw new PortRefusedException("The trash queue " + trash + " cannot be read: " + e.getMessage());
        }
    }

    static void read(String trash, Runnable reading) {
        read(trash, () -> {
            reading.run();
            return null;
        });
    }

    /** Returns the trash queue for each step of one job. It asks once for each port and queue. */
    Function<JobStep, String> forJob() {
        Map<List<String>, String> known = new ConcurrentHashMap<>();
        return step -> known.computeIfAbsent(List.of(step.actor().port(), step.queue().key()),
                any -> of(step.actor(), step.queue().nameFor(step.actor())));
    }

    /** Returns where this port keeps what it deletes from that queue. */
    String of(PortQueues port, String source) {
        if (port.route().wrapped()) {
            throw new NoTrashException("Port " + port.port() + " runs behind a wrapped adapter, which has no trash "
                    + "queue. Download what you may need again.");
        }
        String trash = name(port);
        Journal journal = context.journal();
        // A full file may have room for the job, but not for its checkpoints.
        if (!(journal.database().isShared() || journal.status().available()) || !stored.isAvailable()) {
            throw withoutJournal();
        }
        try (QueueSession session = context.ports().open(port.route(), 0)) {
            String problem = session.trash().problem(trash);
            if (!problem.isEmpty()) {
                throw new NoTrashException("The trash queue " + trash + " cannot be used: " + withCure(trash, problem)
                        + ". It must exist and have room, as after " + definition(port, trash)
                        + ". The user of port " + port.port() + " needs GET, BROWSE, INQ, PUT and PASSALL on it; "
                        + "backstop doctor prints the commands.");
            }
            String base = session.baseName(trash);
            requireUnused(port, trash, base);
            if (base.equals(session.baseName(source)) || isTrashOfAJob(source)) {
                throw new NoTrashException(source + " is a trash queue. Its messages are purged in time.");
            }
        }
        return trash;
    }

    static String name(PortQueues port) {
        return findName(port).orElseThrow(() -> new NoTrashException("Port " + port.port() + " has no queue after "
                + "which to name its trash queue. Give it a backout queue, or set the system property " + QUEUE + "."));
    }

    /** The queue manager names a managed subscription's queue, so there the backout queue stands in. */
    private static Optional<String> findName(PortQueues port) {
        Optional<String> configured = ServerProperties.ofThisServer().get(QUEUE).map(String::strip);
        if (configured.isPresent() && !configured.get().matches("[\\w./%]{1,48}")) {
            throw new PortRefusedException("The system property " + QUEUE + " must be a queue name, but is '"
                    + configured.get() + "'.");
        }
        return configured.or(() -> Stream.concat(Stream.of(port.input()), port.backout().stream()).map(QueueName::name)
                        .filter(own -> !own.isEmpty() && !SubscriptionQueues.isManaged(own)).findFirst()
                        .map(TrashName::of));
    }

    /** Returns whether a console with these settings could give a trash queue that name. */
    static boolean mayBeNamed(String queue) {
        return queue.endsWith(TrashName.SUFFIX)
                || ServerProperties.ofThisServer().get(QUEUE).map(String::strip).filter(queue::equals).isPresent();
    }

    private static String definition(PortQueues port, String trash) {
        return "DEFINE QLOCAL('" + trash + "')" + (port.backout().isEmpty() ? ""
                : " with the MAXDEPTH and MAXMSGL of " + port.backout().get(0).base());
    }

    /** No job would keep a message that was moved there, so nothing would restore or purge it. */
    void refuseAsTarget(String queue) {
        boolean ofAPort = mayBeNamed(queue) && context.indexer().queues().stream()
                .flatMap(failures -> failures.queue().users().stream())
                .anyMatch(port -> !port.route().wrapped() && findName(port).filter(queue::equals).isPresent());
        if (ofAPort) {
            throw new PortRefusedException(queue + " is a trash queue, so no message was moved. Nothing could bring it "
                    + "back from there. Delete the message instead, or name another queue.");
        }
    }

    /** A bean would process the deleted messages, or the lists would show them. */
    private void requireUnused(PortQueues port, String trash, String base) {
        List<FailureQueue> queues = context.indexer().queues().stream().map(TrackedQueue::queue).toList();
        boolean used = Stream.concat(Stream.of(port), queues.stream().flatMap(queue -> queue.users().stream()))
                .filter(user -> user.queueManagerId().equals(port.queueManagerId()))
                .anyMatch(user -> user.input().is(base) || user.backsOutTo(base)
                        || user.deadLetter().filter(queue -> queue.is(base)).isPresent());
        if (used) {
            throw new NoTrashException("The trash queue " + trash + " must not be a backout, dead-letter or input "
                    + "queue. Name another in the system property " + QUEUE + ".");
        }
    }

    /** Only work on a queue by its name can meet another port's trash. */
    private boolean isTrashOfAJob(String queue) {
        return context.indexer().queues().stream().noneMatch(failures -> failures.queue().hasName(queue))
                && context.journal().database().transaction(connection -> JobItems.areKeptOn(connection, queue));
    }
}
