// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.group;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.dlq.management.GroupMember;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.SourceQueue;

/**
 * One queue manager of a port's group.
 *
 * @param connections lead to this member or fail
 * @param queue       the port's input queue on this member
 */
public record Member(String name, String queueManagerId, MqConnections connections, SourceQueue queue)
        implements GroupMember {

    @Override
    public MQQueueManager connect() throws MQException {
        return connections.baseConnection();
    }
}
