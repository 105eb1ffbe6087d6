// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import java.util.Map;

/**
 * Identifies one message. A MsgId alone does not, because a sender may give many messages the same one.
 *
 * @param queueManagerId QMID of the queue manager that holds it; empty if unknown
 * @param messageId      {@code ID:} and 48 hexadecimal digits
 * @param token          MsgToken in hexadecimal; empty for a message seen through JMS, which does not expose it
 * @param backoutCount   when it was seen
 * @param traits         what tells it from others with its MsgId where there is no token, such as the put time or a
 *                       checksum of the body; a trait that could not be read is absent
 */
public record MessageReference(String queueManagerId, String queue, String messageId, String token, int backoutCount,
                               Map<String, String> traits) {

    public MessageReference {
        token = token.chars().allMatch(digit -> digit == '0') ? "" : token; // MQMTOK_NONE
        traits = Map.copyOf(traits);
    }

    /** Returns the number of the delivery that follows this sighting; the first is 1. */
    public int deliveryCount() {
        return backoutCount + 1;
    }

    /** Returns whether the two agree in everything that both know, apart from the backout count. */
    public boolean isSameMessage(MessageReference other) {
        if (!messageId.equals(other.messageId) || differ(queueManagerId, other.queueManagerId)
                || differ(queue, other.queue)) {
            return false;
        }
        if (!token.isEmpty() && !other.token.isEmpty()) {
            return token.equals(other.token);
        }
        return traits.entrySet().stream()
                .allMatch(trait -> trait.getValue().equals(other.traits.getOrDefault(trait.getKey(),
                        trait.getValue())));
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }

    /** Returns the MsgId only: traits hold application data, which must stay out of logs. */
    @Override
    public String toString() {
        return messageId;
    }
}
