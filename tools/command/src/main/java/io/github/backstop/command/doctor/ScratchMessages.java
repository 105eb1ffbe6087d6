// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The messages of one scenario. They share a random correlation id, and only they are ever removed. */
final class ScratchMessages {
    /** Ten minutes, in tenths of a second: an interrupted run leaves nothing behind for long. */
    private static final int EXPIRY = 6000;

    private final MQQueueManager manager;
    private final String tag = UUID.randomUUID().toString().substring(0, CMQC.MQ_CORREL_ID_LENGTH);

    ScratchMessages(MQQueueManager manager) {
        this.manager = manager;
    }

    String poison() {
        return "backstop doctor poison " + tag;
    }

    String good() {
        return "backstop doctor good " + tag;
    }

    void put(String queue, String body) throws MQException, IOException {
        MQMessage message = tagged();
        message.format = CMQC.MQFMT_STRING;
        message.persistence = CMQC.MQPER_PERSISTENT;
        message.expiry = EXPIRY;
        message.writeString(body);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_NO_SYNCPOINT | CMQC.MQPMO_SYNC_RESPONSE | CMQC.MQPMO_FAIL_IF_QUIESCING;
        manager.put(queue, message, options);
    }

    /** Returns the bodies in queue order. */
    List<String> remove(String name) throws MQException, IOException {
        List<String> bodies = new ArrayList<>();
        MQQueue queue = manager.accessQueue(name, CMQC.MQOO_INPUT_SHARED | CMQC.MQOO_FAIL_IF_QUIESCING);
        try {
            while (true) {
                MQMessage message = tagged();
                MQGetMessageOptions options = new MQGetMessageOptions();
                options.options = CMQC.MQGMO_NO_SYNCPOINT | CMQC.MQGMO_NO_PROPERTIES;
                options.matchOptions = CMQC.MQMO_MATCH_CORREL_ID;
                queue.get(message, options);
                bodies.add(message.readStringOfByteLength(message.getDataLength()));
            }
        } catch (MQException failure) {
            if (failure.getReason() != CMQC.MQRC_NO_MSG_AVAILABLE) {
                throw failure;
            }
            return bodies;
        } finally {
            queue.close();
        }
    }

    private MQMessage tagged() {
        MQMessage message = new MQMessage();
        message.correlationId = tag.getBytes(StandardCharsets.US_ASCII);
        return message;
    }
}
