// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.connector.move.MessageReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The messages that a rollback would take to the threshold, from their get until the session has tried to move them.
 * A finder that meets one knows that the port's selector matches it, without a get in which IBM's client would move
 * it. Thread safe.
 */
public final class LastDeliveries {
    private final Map<Thread, MessageReference> byThread = new ConcurrentHashMap<>();

    /** @param threshold 0 for none */
    void received(MessageReference message, int threshold) {
        if (threshold > 0 && message.deliveryCount() >= threshold) {
            byThread.put(Thread.currentThread(), message);
        }
    }

    void deliveryEnded() {
        byThread.remove(Thread.currentThread());
    }

    /** Returns whether a session has had this browsed message, and has yet to move it. */
    public boolean contains(MessageReference browsed) {
        return byThread.values().stream().anyMatch(browsed::isSameMessage);
    }
}
