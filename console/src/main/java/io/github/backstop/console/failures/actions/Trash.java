// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.SessionGroup;
import io.github.backstop.port.management.Described;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the messages that a job has put on trash queues, and no others. */
final class Trash {
    private final PortDirectory ports;
    private final SharedDatabase database;
    private final StoredJobs stored;
    private final UnmarkedTrash unmarked;

    Trash(PortDirectory ports, SharedDatabase database) {
        this.ports = ports;
        this.database = database;
        stored = new StoredJobs(database);
        unmarked = new UnmarkedTrash(ports, database);
    }

    /** Returns the items that bring them back, with the numbers that they have in this job. */
    List<JobItem> toRestore(StoredJobs.Job job) {
        List<JobItem> items = marked(job.id(), JobItem::source);
        items.addAll(unmarkedToRestore(job));
        return items;
    }

    /** The same for those with one MsgId. */
    List<JobItem> toRestore(StoredJobs.Job job, String messageId) {
        List<JobItem> deleted = database.transaction(connection -> JobItems.withId(connection, job.id(), messageId));
        List<JobItem> items = marked(job.id(), deleted.stream().filter(item -> item.descriptor().isPresent()).toList(),
                JobItem::source);
        if (deleted.stream().anyMatch(item -> item.descriptor().isEmpty())) {
            unmarkedToRestore(job).stream().filter(item -> item.messageId().equals(messageId)).forEach(items::add);
        }
        return items;
    }

    private List<JobItem> unmarkedToRestore(StoredJobs.Job job) {
        return unmarked.trashed(job.id()).isEmpty() ? List.of() : unmarked.toRestore(job.id(), others(job, any -> true),
                others(job, other -> other.definition().started().isAfter(job.definition().started())));
    }

    /** Returns the items of their final delete. */
    List<JobItem> toPurge(StoredJobs.Job job) {
        List<JobItem> items = marked(job.id(), item -> "");
        if (!unmarked.trashed(job.id()).isEmpty()) {
            items.addAll(unmarked.toPurge(job.id(), others(job, other -> keptUntil(other).isAfter(keptUntil(job)))));
        }
        return items;
    }

    /** Returns where the original of an edit is. */
    JobItem original(String job) {
        return stored.find(job).filter(found -> found.definition().action() == Action.EDIT)
                .flatMap(edit -> marked(job, item -> "").stream().findFirst()).orElseThrow(() -> noOriginal(job));
    }

    static NoSuchElementException noOriginal(String job) {
        return new NoSuchElementException("Job " + job + " keeps no original. Only an edit does, until it is purged.");
    }

    private static Instant keptUntil(StoredJobs.Job job) {
        return job.position().keptUntil().orElseThrow();
    }

    private List<String> others(StoredJobs.Job job, Predicate<StoredJobs.Job> wanted) {
        return stored.kept().stream().filter(wanted).map(StoredJobs.Job::id).filter(id -> !id.equals(job.id()))
                .toList();
    }

    private List<JobItem> marked(String job, Function<JobItem, String> target) {
        return marked(job, database.transaction(connection -> JobItems.marked(connection, job)), target);
    }

    /** Asks for each MsgId, so other jobs' messages cost nothing. The mark decides, whatever the job has recorded. */
    private List<JobItem> marked(String job, List<JobItem> deleted, Function<JobItem, String> target) {
        Map<List<String>, List<JobItem>> byQueue = deleted.stream().collect(Collectors.groupingBy(
                item -> List.of(item.actor(), item.target(), FailureQueue.queueManagerIdOf(item.queueKey()))));
        List<JobItem> found = new ArrayList<>();
        try (SessionGroup sessions = new SessionGroup(ports, 0)) {
            for (List<JobItem> together : byQueue.values()) {
                JobItem first = together.get(0);
                PortRoute route = ports.route(first.actor(), first.queueKey());
                String trashKey = FailureQueue.key(first.target(), route.member());
                Map<Integer, JobItem> byMark = new HashMap<>();
                together.forEach(item -> byMark.put(TrashMark.of(job, item).feedback(), item));
                List<String> ids = together.stream().map(item -> messageId(item.name())).distinct().toList();
                List<Described> there = TrashQueues.read(first.target(),
                        () -> sessions.of(route).trash().descriptors(first.target(), ids));
                for (Described message : there) {
                    JobItem item = byMark.get(message.descriptor().feedback());
                    if (item != null && messageId(item.name()).equals(messageId(message.name()))) {
                        byMark.remove(message.descriptor().feedback());
                        found.add(item.offTrash(trashKey, message.name(), target.apply(item), ""));
                    }
                }
            }
        }
        found.sort(Comparator.comparingInt(JobItem::number));
        return found;
    }

    static String messageId(String name) {
        return name.split("-", 2)[0];
    }
}
