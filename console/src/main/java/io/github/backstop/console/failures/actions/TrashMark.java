// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.management.Described;
import io.github.backstop.port.management.Descriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The descriptor of a message on the trash queue. It asks for no reports and never expires. Its Feedback is a number
 * that tells which item of which job put it there. A header would make a message of the greatest length too long.
 *
 * <p>Messages on trash queues have these numbers, so their formula must not change.
 */
final class TrashMark {
    /** The upper end of the range that IBM MQ leaves to applications. */
    private static final int FIRST = 900_000_000;
    private static final int COUNT = 100_000_000;
    private static final int NO_REPORTS = 0;
    private static final int NO_EXPIRY = -1;

    private TrashMark() {
    }

    static Descriptor of(String job, JobItem item) {
        return new Descriptor(NO_REPORTS, NO_EXPIRY,
                FIRST + Math.floorMod((long) job.hashCode() + item.number(), COUNT));
    }

    /** Returns which item of this job would have given the message its mark. The job may have no such item. */
    static int itemNumber(String job, Described message) {
        return Math.floorMod((long) message.descriptor().feedback() - FIRST - job.hashCode(), COUNT);
    }

    static boolean isOn(Described message) {
        return message.descriptor().feedback() >= FIRST;
    }

    /** Adds to each item what its message has now, unless an earlier run has done so or the message has gone. */
    static List<JobItem> describe(List<JobItem> items, Function<JobItem, QueueSession> sessions) {
        Map<List<String>, List<JobItem>> byQueue = items.stream()
                .filter(item -> item.descriptor().isEmpty() && !item.target().isEmpty() && item.refusal().isEmpty())
                .collect(Collectors.groupingBy(item -> List.of(item.actor(), item.queueKey())));
        Map<List<String>, Descriptor> found = new HashMap<>();
        for (List<JobItem> together : byQueue.values()) {
            JobItem first = together.get(0);
            sessions.apply(first).trash().descriptors(first.source(), together.stream().map(JobItem::name).toList())
                    .forEach(message -> found.put(List.of(first.queueKey(), message.name()), message.descriptor()));
        }
        return items.stream().map(item -> Optional.ofNullable(found.get(List.of(item.queueKey(), item.name())))
                .map(item::described).orElse(item)).toList();
    }
}
