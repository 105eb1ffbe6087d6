// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.management.OpenQueueSample;
import io.github.backstop.port.status.QueueFill;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of a port's queues at its last poll.
 *
 * @param place          INPUT, BACKOUT or DEAD_LETTER
 * @param baseQueue      the queue behind an alias, otherwise the queue itself
 * @param queueManager   empty behind a wrapped adapter
 * @param queueManagerId tells queue managers of the same name apart
 * @param depth          includes the messages of other ports and programs
 * @param capped         whether counting stopped at a limit, so that the queue may hold more
 * @param oldest         null if the queue is empty or cannot be browsed
 * @param capacity       its MAXDEPTH; -1 if that is unknown
 * @param firstExpiry    the earliest among its first messages
 */
public record QueueSignal(String place, String queue, String baseQueue, String queueManager, String queueManagerId,
                          long depth, boolean capped, Instant oldest, Instant sampledAt, long capacity,
                          Optional<Instant> firstExpiry) {

    static QueueSignal of(OpenQueueSample sample) {
        return new QueueSignal(sample.getPlace(), sample.getQueue(), sample.getBaseQueue(), sample.getQueueManager(),
                sample.getQueueManagerId(), sample.getDepth(), sample.isCapped(), time(sample.getOldestPutTime()),
                time(sample.getSampledAt()), sample.getCapacity(), Optional.ofNullable(time(sample.getFirstExpiry())));
    }

    public QueueFill fill() {
        return new QueueFill(depth, capacity);
    }

    /** Returns its name and that of its queue manager. */
    public String label() {
        return label(baseQueue, queueManager);
    }

    public static String label(String queue, String queueManager) {
        return queue + (queueManager.isEmpty() ? "" : " on " + queueManager);
    }

    QueueSignal plus(QueueSignal other) {
        Instant older = oldest == null || (other.oldest != null && other.oldest.isBefore(oldest))
                ? other.oldest : oldest;
        return new QueueSignal(place, queue, baseQueue, "", "", depth + other.depth, capped || other.capped, older,
                sampledAt, capacity < 0 || other.capacity < 0 ? -1 : capacity + other.capacity,
                Stream.concat(firstExpiry.stream(), other.firstExpiry.stream()).min(Instant::compareTo));
    }

    private static Instant time(String text) {
        return text.isEmpty() ? null : Instant.parse(text);
    }
}
