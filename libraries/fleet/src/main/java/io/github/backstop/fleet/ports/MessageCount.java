// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.Optional;

/**
 * A number of messages.
 *
 * @param value   negative if unknown, which must not look like an empty queue
 * @param atLeast whether counting stopped at a limit
 */
public record MessageCount(long value, boolean atLeast) {

    public static final MessageCount UNKNOWN = of(-1);

    public static MessageCount of(long value) {
        return new MessageCount(value, false);
    }

    public static MessageCount of(Optional<QueueSignal> queue) {
        return queue.map(known -> new MessageCount(known.depth(), known.capped())).orElse(UNKNOWN);
    }
}
