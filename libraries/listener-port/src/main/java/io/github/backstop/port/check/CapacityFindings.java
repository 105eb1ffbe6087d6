// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.status.QueueFill;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Notes the input queues that are nearly full. */
public final class CapacityFindings {

    private static final Duration RECENT = Duration.ofSeconds(5);

    private CapacityFindings() { }

    public static List<Finding> of(WatchedQueues queues) {
        queues.refresh(RECENT, RECENT);
        List<Finding> found = new ArrayList<>();
        for (QueueSample queue : queues.samples()) {
            QueueFill fill = new QueueFill(queue.depth().depth(), queue.capacity());
            if (queue.depth().place() == MessagePlace.INPUT && fill.isHigh()) {
                found.add(Rule.QUEUE_FILLING.of("queue " + queue.baseQueue() + " on " + queue.queueManager(),
                        Sentences.join("it " + fill.text(), QueueFill.DANGER), QueueFill.REMEDY));
            }
        }
        return found;
    }
}
