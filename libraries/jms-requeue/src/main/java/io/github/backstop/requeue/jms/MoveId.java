// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Identifies the move of one message by one port or bean. It is the same at each redelivery, also after a restart.
 * Copies carry it, so a change of the formula costs a duplicate of each move that was interrupted before the upgrade.
 */
record MoveId(String messageId, UUID value) {
    static final String PROPERTY = "backstop_moveId";

    /** How ActiveMQ and Artemis show an id that an AMQP sender has chosen. */
    private static final String SENDERS_CHOICE = "ID:AMQP_";

    /**
     * Empty if two messages could be equal in all that goes into the id: taking one for the other would lose it.
     *
     * @param source the queue or subscription that holds the message
     */
    static Optional<MoveId> of(String mover, String source, Message message) throws JMSException {
        String id = JmsTraits.idOf(message);
        if (id.equals(JmsTraits.NO_ID) || id.startsWith(SENDERS_CHOICE) || JmsTraits.isMqId(id)) {
            return Optional.empty();
        }
        String identity = String.join("\0", List.of(mover, source, String.valueOf(message.getJMSDestination()), id,
                String.valueOf(message.getJMSTimestamp()), new TreeMap<>(JmsTraits.of(message)).toString()));
        return Optional.of(new MoveId(id, UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))));
    }

    /** Tests the original id too, because a copy of a copy inherits the move id but gets another origin. */
    String selector() {
        return PROPERTY + " = '" + value + "' AND " + Origin.MESSAGE_ID + " = '" + messageId.replace("'", "''") + "'";
    }
}
