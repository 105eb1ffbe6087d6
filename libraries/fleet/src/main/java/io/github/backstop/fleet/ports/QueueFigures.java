// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.time.Instant;
import java.util.Optional;

/**
 * What a port's row says about its queues.
 *
 * @param oldest     the time of the oldest waiting or failed message
 * @param cause      the title of the largest group of failed messages, without any exception's text; may be empty
 * @param causeCount the messages in that group
 * @param polledAt   when the input queue's depth was read
 */
public record QueueFigures(MessageCount waiting, MessageCount backedOut, MessageCount deadLettered,
        Optional<Instant> oldest, String cause, long causeCount, Optional<Instant> polledAt) {

    /** For figures whose age is not known. */
    public QueueFigures(MessageCount waiting, MessageCount backedOut, MessageCount deadLettered,
            Optional<Instant> oldest, String cause, long causeCount) {
        this(waiting, backedOut, deadLettered, oldest, cause, causeCount, Optional.empty());
    }

    public QueueFigures withCause(String title, long count) {
        return new QueueFigures(waiting, backedOut, deadLettered, oldest, title, count, polledAt);
    }
}
