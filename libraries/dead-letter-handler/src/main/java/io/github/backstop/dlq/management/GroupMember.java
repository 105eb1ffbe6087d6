// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;

/** One queue manager of a group, which has a dead-letter queue of its own. */
public interface GroupMember {
    String name();

    String queueManagerId();

    /** Reaches this member or fails. */
    MQQueueManager connect() throws MQException;
}
