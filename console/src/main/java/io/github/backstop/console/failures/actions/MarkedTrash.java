// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.SessionGroup;
import io.github.backstop.fleet.queues.TrashAccess;
import io.github.backstop.port.management.Described;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One search of the trash queues for the messages with a job's {@link TrashMark}s. The mark decides, whatever the job
 * has recorded. It holds only a page of items at a time, and may find one twice. Not thread safe.
 */
final class MarkedTrash implements AutoCloseable {
    private static final int PAGE = 1000;

    /** A trash queue, as one port reaches it. */
    private record Place(String actor, String queue, String queueManagerId) {
        static Place of(JobItem item) {
            return new Place(item.actor(), item.target(), FailureQueue.queueManagerIdOf(item.queueKey()));
        }
    }

    private final PortDirectory ports;
    private final SharedDatabase database;
    private final JobDefinition job;
    private final Function<JobItem, String> target;
    private final Consumer<JobItem> found;
    private final SessionGroup sessions;
    private final Set<Place> readWhole = new HashSet<>();

    /** @param found gets the item that takes a message off the trash queue, to the given target */
    MarkedTrash(PortDirectory ports, SharedDatabase database, JobDefinition job, Function<JobItem, String> target,
            Consumer<JobItem> found) {
        this.ports = ports;
        this.database = database;
        this.job = job;
        this.target = target;
        this.found = found;
        sessions = new SessionGroup(ports, 0);
    }

    void findAll() {
        for (int next = 0; next < job.total(); next += PAGE) {
            int from = next;
            int pagesLeft = (job.total() - from + PAGE - 1) / PAGE;
            byPlace(database.transaction(connection -> JobItems.range(connection, job.id(), from, from + PAGE)))
                    .forEach(together -> find(together, together.size() * pagesLeft));
        }
    }

    /** Finds the messages of these items, and of any others with their MsgIds. */
    void askFor(List<JobItem> items) {
        byPlace(items).forEach(together -> find(together, 1));
    }

    private static Collection<List<JobItem>> byPlace(List<JobItem> items) {
        return items.stream().filter(item -> item.descriptor().isPresent())
                .collect(Collectors.groupingBy(Place::of, LinkedHashMap::new, Collectors.toList())).values();
    }

    /** @param expected how many messages the rest of the job is likely to have on that queue */
    private void find(List<JobItem> together, int expected) {
        JobItem first = together.get(0);
        Place place = Place.of(first);
        if (readWhole.contains(place)) {
            return;
        }
        PortRoute route = ports.route(first.actor(), first.queueKey());
        TrashQueues.read(place.queue(), () -> {
            TrashAccess trash = sessions.of(route).trash();
            Stream<List<Described>> there;
            if (trash.isWorthAPass(place.queue(), expected)) {
                readWhole.add(place);
                there = trash.pass(place.queue());
            } else {
                there = Stream.of(trash.descriptors(place.queue(),
                        together.stream().map(item -> Trash.messageId(item.name())).distinct().toList()));
            }
            there.forEach(messages -> match(messages, place, FailureQueue.key(place.queue(), route.member())));
        });
    }

    private void match(List<Described> messages, Place place, String trashKey) {
        database.transaction(connection -> JobItems.ofMarks(connection, job.id(), job.total(), messages))
                .forEach((message, item) -> {
                    if (Place.of(item).equals(place)) {
                        found.accept(item.offTrash(trashKey, message.name(), target.apply(item), ""));
                    }
                });
    }

    @Override
    public void close() {
        sessions.close();
    }
}
