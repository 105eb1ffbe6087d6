// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;

/** A queue's attributes, read with MQINQ. One that the queue's type lacks is -1 or empty. */
record QueueAttributes(String name, int type, boolean getInhibited, boolean putInhibited, int threshold, int depth,
        int maxDepth, int maxLength, boolean shared, int consumers, String backoutQueue, String baseQueue) {

    static QueueAttributes read(MQQueueManager manager, String name) throws MQException {
        MQQueue queue = manager.accessQueue(name, CMQC.MQOO_INQUIRE | CMQC.MQOO_FAIL_IF_QUIESCING);
        try {
            int type = queue.getQueueType();
            int threshold = number(queue, CMQC.MQIA_BACKOUT_THRESHOLD);
            return new QueueAttributes(name, type, number(queue, CMQC.MQIA_INHIBIT_GET) == CMQC.MQQA_GET_INHIBITED,
                    number(queue, CMQC.MQIA_INHIBIT_PUT) == CMQC.MQQA_PUT_INHIBITED, threshold,
                    number(queue, CMQC.MQIA_CURRENT_Q_DEPTH), number(queue, CMQC.MQIA_MAX_Q_DEPTH),
                    number(queue, CMQC.MQIA_MAX_MSG_LENGTH),
                    number(queue, CMQC.MQIA_SHAREABILITY) == CMQC.MQQA_SHAREABLE
                            && number(queue, CMQC.MQIA_DEF_INPUT_OPEN_OPTION) == CMQC.MQOO_INPUT_SHARED,
                    number(queue, CMQC.MQIA_OPEN_INPUT_COUNT),
                    threshold < 0 ? "" : queueName(queue, CMQC.MQCA_BACKOUT_REQ_Q_NAME),
                    type == CMQC.MQQT_ALIAS ? queueName(queue, CMQC.MQCA_BASE_Q_NAME) : "");
        } finally {
            queue.close();
        }
    }

    /** False for alias and remote queues, and for a cluster queue that is hosted elsewhere. */
    boolean isLocal() {
        return depth >= 0;
    }

    String alter(String attributes) {
        String kind = switch (type) {
            case CMQC.MQQT_ALIAS -> "QALIAS";
            case CMQC.MQQT_REMOTE -> "QREMOTE";
            default -> "QLOCAL";
        };
        return "ALTER " + kind + "(" + Mqsc.quote(name) + ") " + attributes;
    }

    private static String queueName(MQQueue queue, int selector) throws MQException {
        return queue.getAttributeString(selector, CMQC.MQ_Q_NAME_LENGTH).strip();
    }

    private static int number(MQQueue queue, int selector) throws MQException {
        int[] value = new int[1];
        try {
            queue.inquire(new int[] {selector}, value, new byte[0]);
            return value[0];
        } catch (MQException failure) {
            if (failure.getReason() == CMQC.MQRC_SELECTOR_NOT_FOR_TYPE) {
                return -1;
            }
            throw failure;
        }
    }
}
