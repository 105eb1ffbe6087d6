// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.DeletedMessage;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.PortDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds one message in the trash by its id, whichever job keeps it. */
final class DeletedMessages {
    private static final int MOST_NAMED = 10;

    /** @param item takes it off the trash queue, and has the number that it has in its job */
    record Found(StoredJobs.Job job, JobItem item, String port) {
    }

    private final PortDirectory ports;
    private final SharedDatabase database;

    DeletedMessages(PortDirectory ports, SharedDatabase database) {
        this.ports = ports;
        this.database = database;
    }

    /** Asks no queue, so it also names those who once had a message with this MsgId. */
    List<DeletedMessage.Owner> owners(String id) {
        List<DeletedMessage.Owner> owners = new ArrayList<>();
        for (StoredJobs.Job job : jobsWith(id)) {
            database.transaction(connection -> JobItems.withId(connection, job.id(), messageId(id))).forEach(item ->
                    owners.add(new DeletedMessage.Owner(portOf(job, item, item.source()), job.id(), item.queue())));
        }
        return owners.stream().distinct().toList();
    }

    /** @param id a MsgId that only one deleted message has, or its longer id on the trash queue */
    Found find(String id) {
        Trash trash = new Trash(ports, database);
        List<Found> found = new ArrayList<>();
        for (StoredJobs.Job job : jobsWith(id)) {
            for (JobItem item : trash.toRestore(job, messageId(id))) {
                if (!id.contains("-") || item.name().equalsIgnoreCase(id.strip())) {
                    found.add(new Found(job, item, portOf(job, item, item.target())));
                }
            }
        }
        if (found.size() > 1) {
            throw new PortRefusedException(found.size() + " messages in the trash have the id " + id + ". Choose one: "
                    + found.stream().limit(MOST_NAMED).map(one -> one.item().name()).collect(Collectors.joining(", ")));
        }
        return found.stream().findFirst().orElseThrow(() -> notFound(id));
    }

    static NoSuchElementException notFound(String id) {
        return new NoSuchElementException("Message " + id + " is not in the trash, or no job of this console keeps it "
                + "there. Search for it, and give the whole id of the hit.");
    }

    private List<StoredJobs.Job> jobsWith(String id) {
        StoredJobs stored = new StoredJobs(database);
        return database.transaction(connection -> JobItems.jobsKeeping(connection, messageId(id))).stream()
                .map(stored::find).flatMap(Optional::stream).toList();
    }

    private static String messageId(String id) {
        return Trash.messageId(id.strip()).toLowerCase(Locale.ROOT).replaceFirst("^id:", "ID:");
    }

    /**
     * Only the index knows whose a failed message is. Any other item names the port through which it was deleted,
     * which proves something only on that port's own queue.
     */
    private String portOf(StoredJobs.Job job, JobItem item, String from) {
        if (item.isFromIndex()) {
            return item.port();
        }
        boolean ofInput = !job.definition().ports().contains("") && ports.isReachable(item.port())
                && ports.route(item.port()).input().equals(from);
        return ofInput ? item.port() : "";
    }
}
