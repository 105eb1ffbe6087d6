// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.port.policy.Rejection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Messages that the bean has rejected and that are not yet moved, because another session got them first. The oldest
 * are forgotten: if one comes after all, the bean can reject it again. Thread safe.
 */
final class RejectedMessages {
    private static final int MOST_MESSAGES = 1000;

    // guarded by this
    private final Map<MessageReference, Rejection> rejections = new LinkedHashMap<>();

    synchronized void add(MessageReference message, Rejection rejection) {
        rejections.put(message, rejection);
        if (rejections.size() > MOST_MESSAGES) {
            rejections.remove(rejections.keySet().iterator().next());
        }
    }

    Optional<Rejection> of(MessageReference message) {
        // a browsed message comes without its content, so it could be any with that id
        if (message.backoutCount() == 0 || !message.token().isEmpty()) {
            return Optional.empty();
        }
        synchronized (this) {
            return rejections.keySet().stream().filter(rejected -> rejected.backoutCount() < message.backoutCount()
                    && rejected.isSameMessage(message)).findFirst().map(rejections::get);
        }
    }

    synchronized void moved(MessageReference message) {
        rejections.keySet().removeIf(message::isSameMessage);
    }
}
