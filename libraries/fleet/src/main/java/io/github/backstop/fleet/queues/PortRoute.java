// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.status.SubscriptionQueues;

/**
 * What a port's settings say about its queues, without asking the provider.
 *
 * @param connection equal for ports that reach the same provider as the same user
 * @param input      for a topic on IBM MQ, the queue of a durable subscription once it is known, or else empty
 * @param member     the QMID of one member of the port's group; empty for the queue manager that the port has reached
 * @param through    the port whose connection is used: another one if no server runs this one
 */
public record PortRoute(String port, boolean wrapped, String connection, String input, String backoutQueue,
        String deadLetterQueue, String member, String through, SubscriptionQueues subscription) {
    /** How many messages of a queue a port lists behind a wrapped adapter. */
    public static final int WRAPPED_LIMIT = 1000;

    /** Returns what the ports that can share a session have in common. */
    public String sessionKey() {
        return wrapped ? port : connection + member;
    }

    /** Returns the topic string of a subscriber on IBM MQ; empty for any other port. */
    public String topic() {
        return subscription.topic();
    }

    public boolean isOfMissingPort() {
        return !through.equals(port);
    }

    PortRoute on(String queueManagerId) {
        return new PortRoute(port, wrapped, connection, input, backoutQueue, deadLetterQueue, queueManagerId, through,
                subscription);
    }

    public PortRefusedException unsupported(String feature) {
        return new PortRefusedException(feature + " is not available for port " + port
                + ", which runs behind a wrapped adapter. Use the provider's own tools.");
    }
}
