// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.NoTrashException;
import io.github.backstop.console.failures.query.TrashContents;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.management.Described;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells one search which trash queues there are, and whose messages they hold. Not thread safe. */
public final class KeptMessages implements TrashContents {
    private final SharedDatabase database;
    private List<StoredJobs.Job> kept;

    public KeptMessages(SharedDatabase database) {
        this.database = database;
    }

    /** A job's queue differs from the port's if the setting has changed, or is another on the job's server. */
    @Override
    public List<String> queuesOf(PortQueues port) {
        if (port.route().wrapped()) {
            return List.of();
        }
        List<String> queues = new ArrayList<>();
        try {
            queues.add(TrashQueues.name(port));
        } catch (NoTrashException none) {
            // it can delete only permanently
        }
        try {
            for (StoredJobs.Job job : kept()) {
                if (job.definition().actors().contains(port.port())) {
                    queues.addAll(database.transaction(sql -> JobItems.targets(sql, job.id(), port.port())));
                }
            }
        } catch (JournalUnavailableException down) {
            // the answer names the unavailable journal
        }
        return queues.stream().distinct().toList();
    }

    private List<StoredJobs.Job> kept() {
        if (kept == null) {
            kept = new StoredJobs(database).kept();
        }
        return kept;
    }

    @Override
    public Map<String, Keeper> keepers(QueueSession session, String queue, List<String> names) {
        kept = null; // a delete may have run since the search began
        Map<String, Keeper> keepers = new HashMap<>();
        for (Described message : session.trash().descriptors(queue, names)) {
            for (StoredJobs.Job job : kept()) {
                itemOf(message, job).ifPresent(item -> keepers.put(message.name(), new Keeper(job.id(),
                        job.definition().action() == Action.EDIT, item.port(), item.queue(),
                        job.position().keptUntil().orElseThrow())));
            }
        }
        return keepers;
    }

    private Optional<JobItem> itemOf(Described message, StoredJobs.Job job) {
        if (!TrashMark.isOn(message)) {
            String id = Trash.messageId(message.name());
            return database.transaction(sql -> JobItems.unmarked(sql, job.id(), id)).stream().findFirst();
        } else if (TrashMark.itemNumber(job.id(), message) >= job.definition().total()) {
            return Optional.empty(); // saves a transaction for each other job
        }
        return database.transaction(sql -> JobItems.ofMarks(sql, job.id(), job.definition().total(), List.of(message)))
                .values().stream().findFirst();
    }
}
