// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.msg.client.jakarta.jms.JmsReadablePropertyContext;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.runtime.PortTime;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;
import java.util.Objects;

/** What a port's connection has reached, and as whom. The names are empty if the client does not know them. */
public record LendingConnection(String port, ConnectionSettings settings, String queueManager, String queueManagerId,
                                VerifiedQueues verified, PortTime time) {

    public static LendingConnection of(String port, ConnectionSettings settings, Connection connection, PortTime time)
            throws JMSException {
        String name = connection instanceof JmsReadablePropertyContext properties
                ? properties.getStringProperty(WMQConstants.WMQ_RESOLVED_QUEUE_MANAGER) : null;
        return new LendingConnection(port, settings, Objects.requireNonNullElse(name, "").strip(),
                MqConnections.queueManagerId(connection), new VerifiedQueues(time), time);
    }

    /** Equal settings can lead to different members of a group. */
    boolean serves(ConnectionSettings other, String otherId) {
        return !queueManagerId.isEmpty() && queueManagerId.equals(otherId) && settings.equals(other);
    }

    /**
     * Whether the destination names this queue manager, as the JMSReplyTo of a local requester does. No cluster chooses
     * an instance for such a queue, so separate MQPUT1 calls all reach the same one.
     */
    boolean owns(Destination destination) {
        return destination instanceof TemporaryQueue || (destination instanceof MQQueue queue && !queueManager.isEmpty()
                && queueManager.equals(Objects.requireNonNullElse(queue.getBaseQueueManagerName(), "").strip()));
    }
}
