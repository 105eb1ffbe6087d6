// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.util.Objects;

/** Names a destination. Its {@code toString} is the provider's own, and on OpenMQ a description of six lines. */
public final class DestinationName {
    private static final String TOPIC = "topic://";

    private DestinationName() { }

    /** Returns a queue's name, a topic's URI, or nothing for null. */
    public static String of(Destination destination) throws JMSException {
        if (destination instanceof Queue queue) {
            return queue.getQueueName();
        } else if (destination instanceof Topic topic) {
            // IBM's topics have the URI as their name
            return topic.getTopicName().startsWith(TOPIC) ? topic.getTopicName() : TOPIC + topic.getTopicName();
        }
        return Objects.toString(destination, "");
    }
}
