// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.requeue.QueueInquiry;

/**
 * What the queue watch needs to know of a queue, read with one inquiry, or two through an alias.
 *
 * @param depth negative if there is no such local queue
 */
record QueueAttributes(String baseName, int depth, int capacity, String backoutQueue) {

    private static final QueueAttributes NOT_LOCAL = new QueueAttributes("", -1, -1, "");
    private static final QueueAttributes UNKNOWN = new QueueAttributes("", -2, -1, "");
    private static final int[] SELECTORS = {CMQC.MQIA_Q_TYPE, CMQC.MQIA_CURRENT_Q_DEPTH, CMQC.MQIA_MAX_Q_DEPTH,
        CMQC.MQCA_BACKOUT_REQ_Q_NAME, CMQC.MQCA_BASE_Q_NAME};

    boolean isUnknown() {
        return equals(UNKNOWN);
    }

    static QueueAttributes read(MQQueueManager manager, String name) throws MQException {
        return name.isEmpty() ? NOT_LOCAL : read(manager, name, true);
    }

    private static QueueAttributes read(MQQueueManager manager, String name, boolean followAlias) throws MQException {
        int[] numbers = {-1, -1, -1};
        byte[] names = new byte[2 * CMQC.MQ_Q_NAME_LENGTH];
        try {
            MQQueue queue = manager.accessQueue(name, CMQC.MQOO_INQUIRE | CMQC.MQOO_FAIL_IF_QUIESCING);
            try {
                queue.inquire(SELECTORS, numbers, names);
            } finally {
                queue.close();
            }
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_UNKNOWN_OBJECT_NAME) {
                return UNKNOWN;
            } else if (e.getReason() != CMQC.MQRC_SELECTOR_NOT_FOR_TYPE) { // no queue type has all these attributes
                throw e;
            }
        }
        if (numbers[0] == CMQC.MQQT_ALIAS && followAlias) {
            return read(manager, QueueInquiry.name(names, CMQC.MQ_Q_NAME_LENGTH), false);
        }
        return numbers[0] == CMQC.MQQT_LOCAL
                ? new QueueAttributes(name, numbers[1], numbers[2], QueueInquiry.name(names, 0)) : NOT_LOCAL;
    }
}
