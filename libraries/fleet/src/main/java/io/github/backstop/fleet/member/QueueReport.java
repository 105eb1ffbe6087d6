// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.QueueFigures;
import java.util.List;

/**
 * What a server that has a port tells those that lack it about the port's queues.
 *
 * @param queues its backout and dead-letter queues, with the messages of all ports that share them
 * @param own    the part of those that is traced to this port
 */
public record QueueReport(QueueFigures figures, List<Total> queues, List<Total> own) {

    /** The failed messages on a queue. */
    public record Total(String queueManager, String queue, boolean deadLetter, long count) {
    }
}
