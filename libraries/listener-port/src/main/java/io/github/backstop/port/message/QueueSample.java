// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.message;

import java.time.Instant;
import java.util.Optional;

/**
 * One of a port's queues at one poll.
 *
 * @param baseQueue      the queue behind an alias, otherwise the queue itself
 * @param queueManager   its name; empty behind a wrapped adapter
 * @param queueManagerId its QMID, or the connection factory's JNDI name behind a wrapped adapter
 * @param capped         whether counting stopped at a limit, so that the queue may hold more
 * @param capacity       its MAXDEPTH; -1 if that is unknown
 * @param firstExpiry    the earliest among its first messages
 */
public record QueueSample(QueueDepth depth, String baseQueue, String queueManager, String queueManagerId,
                          boolean capped, Instant sampledAt, long capacity, Optional<Instant> firstExpiry) {

    public QueueSample(QueueDepth depth, String baseQueue, String queueManager, String queueManagerId, boolean capped,
                       Instant sampledAt) {
        this(depth, baseQueue, queueManager, queueManagerId, capped, sampledAt, -1, Optional.empty());
    }
}
