// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.QueueSample;
import java.util.Optional;

/** Reads the depths of one port's queues. */
public interface QueueProbe {

    /**
     * May wait for the network.
     *
     * @return empty if the port has no such queue, or the queue is not local
     * @throws RuntimeException if the queue cannot be read; its message is logged
     */
    Optional<QueueSample> sample(MessagePlace place, QueuePoll poll);

    /**
     * Returns whether a browse of the input queue finds the message; empty if that cannot be told.
     *
     * @param messageId empty for any message
     */
    default Optional<Boolean> finds(String messageId, QueuePoll poll) {
        return Optional.empty();
    }

    /** Returns why it does not try to read one of the port's queues; usually empty. */
    default String leftOut() {
        return "";
    }
}
