// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.fleet.ports.QueueReadings;
import io.github.backstop.fleet.ports.QueueSignal;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.SessionGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the queues that a pass opens. The queue watch reads the depths for everybody, so a queue is opened when its
 * figures have changed. Of the others, a pass opens only a few, in turn.
 */
final class Looks {
    private static final Duration MAX_READING_AGE = Duration.ofMinutes(1);
    private static final int OTHERS_FOR_EACH_PASS = 10;
    /** The figures do not show that one message has replaced another, so a queue with messages is opened this often. */
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(10);

    /** @param wanted the queues to open whatever the watch says */
    void pass(Collection<TrackedQueue> queues, QueueReadings readings, SessionGroup sessions, Instant now,
            Predicate<FailureQueue> wanted, boolean urgent) {
        int others = 0;
        for (TrackedQueue queue : queues.stream().sorted(Comparator.comparing(TrackedQueue::lookedAt)).toList()) {
            Optional<QueueSignal> reading = latest(queue.queue(), readings)
                    .filter(found -> found.sampledAt().plus(MAX_READING_AGE).isAfter(now));
            if (wanted.test(queue.queue()) || queue.queue().isWrapped() || queue.needsLook(reading, now)
                    || ((reading.isEmpty() || isDue(queue, now)) && ++others <= OTHERS_FOR_EACH_PASS)) {
                queue.update(sessions, reading, urgent);
            } else {
                reading.ifPresent(queue::confirm);
            }
        }
    }

    private static boolean isDue(TrackedQueue queue, Instant now) {
        return queue.size() > 0 && Duration.between(queue.lookedAt(), now).abs().compareTo(LOOK_INTERVAL) >= 0;
    }

    private static Optional<QueueSignal> latest(FailureQueue queue, QueueReadings readings) {
        return queue.users().stream().flatMap(user -> readings.on(user.port(), user.queueManagerId()).stream())
                .filter(reading -> reading.baseQueue().equals(queue.name()))
                .max(Comparator.comparing(QueueSignal::sampledAt));
    }
}
