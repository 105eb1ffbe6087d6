// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.port.management.ScannedMessage;

/**
 * A message without a mark on a trash queue.
 *
 * @param isLong whether its fingerprint may lack its content
 */
record TrashedMessage(String queueKey, String name, Identity key, boolean isLong) {
    /** What the adapter reads of a message for its fingerprint. */
    private static final int FINGERPRINTED_BYTES = 4096;

    /** Id and fingerprint, because a move or a restart of the queue manager changes a message's name. */
    record Identity(String queueManagerId, MessageKey message) {

        static Identity of(JobItem item) {
            return new Identity(FailureQueue.queueManagerIdOf(item.queueKey()), item.key().undecoded());
        }

        Identity idAndBody() {
            return new Identity(queueManagerId, new MessageKey(message.messageId(), message.bodyHash()));
        }

        Identity idOnly() {
            return new Identity(queueManagerId, new MessageKey(message.messageId(), ""));
        }
    }

    static TrashedMessage of(String queueKey, String queueManagerId, ScannedMessage scanned) {
        return new TrashedMessage(queueKey, scanned.name(),
                new Identity(queueManagerId, new MessageKey(scanned.messageId(), scanned.fingerprint()).undecoded()),
                scanned.length() > FINGERPRINTED_BYTES);
    }

    /** Returns the item that takes it off the trash queue, on which the given one may have put it. */
    JobItem item(JobItem deleted, String target, String refusal) {
        return deleted.offTrash(queueKey, name, target, refusal);
    }
}
