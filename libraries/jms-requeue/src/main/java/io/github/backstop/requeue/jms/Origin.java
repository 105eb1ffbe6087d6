// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a dead-letter header or the descriptor would tell of a message that was moved, as properties of its copy.
 *
 * @param queue    that it was on
 * @param reason   why it did not stay there (A42)
 * @param failures how often it failed
 */
public record Origin(String queue, int reason, int failures) {
    /** Property with the name of the queue that a message comes from. */
    public static final String QUEUE = "backstop_queue";
    /** Property with the id that it had there. */
    public static final String MESSAGE_ID = "backstop_messageId";
    /** Property with the reason code for which it did not stay there. */
    public static final String REASON = "backstop_reason";
    /** Property of a copy that an operator's skip or resend has made, with the id of the message that it replaces. */
    public static final String COPY_OF = "backstop_copyOf";

    /** Returns whether Backstop has sent the message in place of another, which had another id. */
    public static boolean isCopy(Message message) throws JMSException {
        return message.propertyExists(COPY_OF) || message.propertyExists(MESSAGE_ID);
    }

    /** By name. */
    public Map<String, Object> properties(Message message) throws JMSException {
        Map<String, Object> properties = new LinkedHashMap<>();
        properties.put(QUEUE, queue);
        properties.put(MESSAGE_ID, JmsTraits.idOf(message));
        properties.put("backstop_timestamp", message.getJMSTimestamp());
        properties.put(REASON, reason);
        properties.put("backstop_failures", failures);
        return properties;
    }
}
