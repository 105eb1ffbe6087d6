// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;

/**
 * The message that a {@code receiveBody} could not convert. It stays uncommitted for the consumer's next receive,
 * because a rollback would count as a redelivery. Nothing else may commit the session before {@link #giveBack}.
 */
final class HeldMessage {
    private record Held(Session session, MessageConsumer consumer, Message message) { }

    // guarded by the lock of the PhysicalConnection
    private Held held;

    void hold(Session session, MessageConsumer consumer, Message message) {
        held = new Held(session, consumer, message);
    }

    /** Returns this consumer's message, still uncommitted, or null. Another consumer's message is given back. */
    Message take(MessageConsumer consumer) {
        if (!isFor(consumer)) {
            giveBack();
            return null;
        }
        Message message = held.message();
        held = null;
        return message;
    }

    /** Compares by identity: the client's objects compare as maps of their properties. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    boolean isFor(AutoCloseable consumer) {
        return held != null && held.consumer() == consumer;
    }

    /** Returns the message, if there is one, to its queue. That raises its backout count. */
    void giveBack() {
        if (held != null) {
            Session session = held.session();
            held = null;
            Quietly.close(session::rollback);
        }
    }
}
