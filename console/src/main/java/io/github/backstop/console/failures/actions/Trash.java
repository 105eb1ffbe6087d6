// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.PortDirectory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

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
    ItemFile toRestore(StoredJobs.Job job, Indexer indexer) {
        return ItemFile.of(indexer, job.definition().total(), items -> {
            findMarked(job, JobItem::source, items::put);
            unmarkedToRestore(job).forEach(items::put);
        });
    }

    /** The same for those with one MsgId. */
    List<JobItem> toRestore(StoredJobs.Job job, String messageId) {
        List<JobItem> deleted = database.transaction(connection -> JobItems.withId(connection, job.id(), messageId));
        Map<Integer, JobItem> items = new TreeMap<>();
        try (MarkedTrash marked = new MarkedTrash(ports, database, job.definition(), JobItem::source,
                item -> items.putIfAbsent(item.number(), item))) {
            marked.askFor(deleted);
        }
        if (deleted.stream().anyMatch(item -> item.descriptor().isEmpty())) {
            unmarkedToRestore(job).stream().filter(item -> item.messageId().equals(messageId))
                    .forEach(item -> items.put(item.number(), item));
        }
        return List.copyOf(items.values());
    }

    private List<JobItem> unmarkedToRestore(StoredJobs.Job job) {
        return unmarked.trashed(job.id()).isEmpty() ? List.of() : unmarked.toRestore(job.id(), others(job, any -> true),
                others(job, other -> other.definition().started().isAfter(job.definition().started())));
    }

    /** Returns the items of their final delete. */
    ItemFile toPurge(StoredJobs.Job job, Indexer indexer) {
        return ItemFile.of(indexer, job.definition().total(), items -> {
            findMarked(job, item -> "", items::put);
            if (!unmarked.trashed(job.id()).isEmpty()) {
                unmarked.toPurge(job.id(), others(job, other -> keptUntil(other).isAfter(keptUntil(job))))
                        .forEach(items::put);
            }
        });
    }

    /** Returns where the original of an edit is. */
    JobItem original(String job) {
        List<JobItem> items = new ArrayList<>();
        stored.find(job).filter(found -> found.definition().action() == Action.EDIT)
                .ifPresent(edit -> findMarked(edit, item -> "", items::add));
        return items.stream().findFirst().orElseThrow(() -> noOriginal(job));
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

    private void findMarked(StoredJobs.Job job, Function<JobItem, String> target, Consumer<JobItem> found) {
        try (MarkedTrash marked = new MarkedTrash(ports, database, job.definition(), target, found)) {
            marked.findAll();
        }
    }

    static String messageId(String name) {
        return name.split("-", 2)[0];
    }
}
