// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

/**
 * What a port on a topic of IBM MQ remembers of its subscription. A name is empty if it is not known.
 *
 * @param queue        of a durable subscription
 * @param backoutQueue the BOQNAME of a non-durable subscription's queue, which cannot be asked once it has gone
 * @param problem      why the backout queue cannot be found; usually empty
 */
public record SubscriptionQueues(String topic, String queue, String backoutQueue, String problem) {

    /** Of a port on a queue. */
    public static final SubscriptionQueues NONE = new SubscriptionQueues("", "", "", "");

    /** Spring names a topic by its URI, but a publication carries the topic string. */
    public SubscriptionQueues {
        topic = topic.replaceFirst("^topic://(.+?)(\\?\\w+=.*)?$", "$1");
    }

    /** Returns whether this names a queue that the queue manager keeps for a subscription. */
    public static boolean isManaged(String name) {
        return name.startsWith("SYSTEM.MANAGED.");
    }
}
