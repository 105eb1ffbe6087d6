// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.common.log.Counted;
import io.github.backstop.common.log.LogMessage;
import io.github.backstop.common.log.Sentences;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.status.QueueFill;
import io.github.backstop.ra.config.QueueWatchSettings;
import io.github.backstop.ra.support.AdapterMessage;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Warns once about a queue that is over a limit, however many ports use it, and again only after it was below. */
final class QueueWarnings {

    private record QueueKey(String queueManagerId, String baseQueue) { }

    private static final System.Logger LOG = System.getLogger("io.github.backstop.ra");
    private static final LogMessage FILLING = new LogMessage(LOG, "BSTP5300W",
            Sentences.join("port %s: input queue %s on %s %s", QueueFill.DANGER, QueueFill.REMEDY));
    private static final LogMessage HAS_ROOM = new LogMessage(LOG, "BSTP5301I",
            "port %s: input queue %s on %s has room again: it %s");

    private final Set<QueueKey> filling = ConcurrentHashMap.newKeySet();
    private final Set<QueueKey> warned = ConcurrentHashMap.newKeySet();
    private final Set<QueueKey> tooOld = ConcurrentHashMap.newKeySet();

    void check(String port, QueueSample sample, QueueWatchSettings settings) {
        QueueDepth queue = sample.depth();
        QueueKey key = new QueueKey(sample.queueManagerId(), sample.baseQueue());
        if (queue.place() == MessagePlace.INPUT) {
            QueueFill fill = new QueueFill(queue.depth(), sample.capacity());
            if (fill.isHigh() && filling.add(key)) {
                FILLING.log(port, sample.baseQueue(), sample.queueManager(), fill.text());
            } else if (fill.isLow() && filling.remove(key)) {
                HAS_ROOM.log(port, sample.baseQueue(), sample.queueManager(), fill.text());
            }
            return;
        }
        // a user who may not browse cannot take back what another user found out about the age
        if (queue.oldest() != null || queue.depth() == 0) {
            QueueDepth ageOnly = new QueueDepth(queue.place(), queue.queue(), 0, queue.oldest());
            if (settings.isTooMuch(ageOnly, sample.sampledAt())) {
                tooOld.add(key);
            } else {
                tooOld.remove(key);
            }
        }
        if (!tooOld.contains(key) && !settings.isTooMuch(queue, sample.sampledAt())) {
            warned.remove(key);
        } else if (warned.add(key)) {
            AdapterMessage.QUEUE_FILLS.log(port, queue.queue(), queue.place(), Counted.messages(queue.depth()),
                    Objects.toString(queue.oldest(), "an unknown time")
                            + (sample.queueManager().isEmpty() ? "" : ", on queue manager " + sample.queueManager()),
                    settings.depth(), settings.age().toSeconds());
        }
    }
}
