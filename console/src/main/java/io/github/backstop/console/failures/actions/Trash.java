// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.internal.jmx.PortRefusedException;
import io.github.backstop.fleet.internal.journal.MessageKey;
import io.github.backstop.fleet.internal.journal.SharedDatabase;
import io.github.backstop.fleet.internal.queues.ContentFilter;
import io.github.backstop.fleet.internal.queues.FailureQueue;
import io.github.backstop.fleet.internal.queues.PortDirectory;
import io.github.backstop.fleet.internal.queues.PortRoute;
import io.github.backstop.fleet.internal.queues.QueueSession;
import io.github.backstop.fleet.internal.queues.ScannedMessage;
import io.github.backstop.fleet.internal.queues.SessionGroup;
import io.github.backstop.port.internal.environment.ServerProperties;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The queue on which an administrator has deleted messages kept for a time. Settings are read at each use. */
final class Trash {
    private static final String QUEUE = "backstop.messages.trashQueue";
    private static final String HOURS = "backstop.messages.trashHours";
    private static final String DEFAULT_HOURS = "72";

    record Settings(String queue, Duration keep) {
    }

    private final PortDirectory ports;
    private final SharedDatabase database;

    Trash(PortDirectory ports, SharedDatabase database) {
        this.ports = ports;
        this.database = database;
    }

    /** Refuses invalid settings: a delete that was meant to be undoable must not become final. */
    static Optional<Settings> settings() {
        String queue = ServerProperties.ofThisServer().get(QUEUE).orElse(null);
        if (queue == null && ServerProperties.ofThisServer().get(HOURS).isEmpty()) {
            return Optional.empty();
        }
        String hours = ServerProperties.ofThisServer().get(HOURS).orElse(DEFAULT_HOURS).strip();
        if (queue == null || !queue.strip().matches("[\\w./%]{1,48}")) {
            throw new PortRefusedException("The system property " + QUEUE + " must be a queue name, but is "
                    + (queue == null ? "missing." : "'" + queue + "'."));
        } else if (!hours.matches("[1-9]\\d{0,3}")) {
            throw new PortRefusedException("The system property " + HOURS + " must be a number from 1 to 9999, but is '"
                    + hours + "'.");
        }
        return Optional.of(new Settings(queue.strip(), Duration.ofHours(Integer.parseInt(hours))));
    }

    /** Returns the items of a move that brings a delete's messages back. */
    List<JobItem> toRestore(String job) {
        return find(trashed(job), JobItem::source);
    }

    /** Returns the items of a final delete. It spares what was restored, deleted again, and is to be kept longer. */
    List<JobItem> toPurge(String job, List<String> laterJobs) {
        Set<MessageKey> spared = laterJobs.stream().flatMap(later -> trashed(later).stream()).map(Trash::key)
                .collect(Collectors.toSet());
        return find(trashed(job).stream().filter(item -> !spared.contains(key(item))).toList(), item -> "");
    }

    private List<JobItem> trashed(String job) {
        return database.transaction(connection -> JobItems.trashed(connection, job));
    }

    /** Goes by id and fingerprint, because a move or a restart of the queue manager changes a message's name. */
    private List<JobItem> find(List<JobItem> deleted, Function<JobItem, String> target) {
        List<JobItem> found = new ArrayList<>();
        try (SessionGroup sessions = new SessionGroup(ports, 0)) {
            for (List<JobItem> together : deleted.stream().collect(Collectors.groupingBy(
                    item -> List.of(item.actor(), FailureQueue.queueManagerIdOf(item.queueKey())))).values()) {
                Map<MessageKey, Deque<JobItem>> wanted = together.stream()
                        .collect(Collectors.groupingBy(Trash::key, Collectors.toCollection(ArrayDeque::new)));
                String trash = together.get(0).target();
                PortRoute route = ports.route(together.get(0).actor(), together.get(0).queueKey());
                scan(sessions.of(route), trash).forEach(message -> Optional
                        .ofNullable(wanted.get(new MessageKey(message.messageId(), message.fingerprint()).undecoded()))
                        .map(Deque::poll).ifPresent(item -> found.add(new JobItem(found.size(), message.name(),
                                item.messageId(), item.fingerprint(), item.port(), item.actor(),
                                FailureQueue.key(trash, route.member()), trash, trash, target.apply(item), "", 0))));
            }
        }
        return found;
    }

    private static MessageKey key(JobItem item) {
        return item.key().undecoded();
    }

    private static Stream<ScannedMessage> scan(QueueSession session, String queue) {
        session.seek(queue, "");
        return Stream.generate(() -> session.scan(queue, ContentFilter.NONE)).takeWhile(batch -> !batch.isEmpty())
                .flatMap(List::stream);
    }
}
