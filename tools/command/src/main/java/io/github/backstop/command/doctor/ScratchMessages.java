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
import java.util.HexFormat;
import java.util.List;

/** Doctor's own messages. They share a correlation id, and only they are ever removed. */
final class ScratchMessages {
    /** Ten minutes, in tenths of a second: an interrupted run leaves nothing behind for long. */
    static final int EXPIRY = 6000;
    private static final int INPUT = CMQC.MQOO_INPUT_SHARED | CMQC.MQOO_NO_READ_AHEAD | CMQC.MQOO_FAIL_IF_QUIESCING;
    private static final String TAG = "backstop doctor --scratch".substring(0, CMQC.MQ_CORREL_ID_LENGTH);

    static final String POISON = "backstop doctor poison";
    static final String GOOD = "backstop doctor good";
    /** Selects doctor's messages. */
    static final String SELECTOR = "JMSCorrelationID = 'ID:"
            + HexFormat.of().formatHex(TAG.getBytes(StandardCharsets.US_ASCII)) + "'";

    private final MQQueueManager manager;

    ScratchMessages(MQQueueManager manager) {
        this.manager = manager;
    }

    /** Returns the message as it was put, with its id and context. */
    MQMessage put(String queue, String body) throws MQException, IOException {
        return put(queue, body, CMQC.MQMI_NONE);
    }

    MQMessage put(String queue, String body, byte[] messageId) throws MQException, IOException {
        MQMessage message = tagged();
        message.messageId = messageId.clone();
        message.format = CMQC.MQFMT_STRING;
        message.persistence = CMQC.MQPER_PERSISTENT;
        message.expiry = EXPIRY;
        message.writeString(body);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_NO_SYNCPOINT | CMQC.MQPMO_SYNC_RESPONSE | CMQC.MQPMO_FAIL_IF_QUIESCING;
        manager.put(queue, message, options);
        return message;
    }

    static String jmsId(MQMessage message) {
        return "ID:" + HexFormat.of().formatHex(message.messageId);
    }

    /** Gets the first message and backs it out. */
    void backOut(String name) throws MQException {
        MQQueue queue = manager.accessQueue(name, INPUT);
        try {
            queue.get(tagged(), ownMessages(CMQC.MQGMO_SYNCPOINT));
        } finally {
            manager.backout();
            queue.close();
        }
    }

    /** Returns the messages that are not locked, in queue order. */
    List<MQMessage> browse(String name) throws MQException {
        return getAll(name, CMQC.MQOO_BROWSE | CMQC.MQOO_NO_READ_AHEAD, CMQC.MQGMO_BROWSE_NEXT);
    }

    /** Removes the messages, and returns them in queue order. */
    List<MQMessage> take(String name) throws MQException {
        return getAll(name, INPUT, CMQC.MQGMO_NO_SYNCPOINT);
    }

    /** Returns the bodies in queue order. */
    List<String> remove(String name) throws MQException, IOException {
        List<String> bodies = new ArrayList<>();
        for (MQMessage message : take(name)) {
            bodies.add(message.readStringOfByteLength(message.getDataLength()));
        }
        return bodies;
    }

    private List<MQMessage> getAll(String name, int openOptions, int getOptions) throws MQException {
        List<MQMessage> messages = new ArrayList<>();
        MQQueue queue = manager.accessQueue(name, openOptions);
        try {
            while (true) {
                MQMessage message = tagged();
                queue.get(message, ownMessages(getOptions));
                messages.add(message);
            }
        } catch (MQException failure) {
            if (failure.getReason() != CMQC.MQRC_NO_MSG_AVAILABLE) {
                throw failure;
            }
            return messages;
        } finally {
            queue.close();
        }
    }

    private static MQGetMessageOptions ownMessages(int getOptions) {
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = getOptions | CMQC.MQGMO_NO_PROPERTIES;
        options.matchOptions = CMQC.MQMO_MATCH_CORREL_ID;
        return options;
    }

    static MQMessage tagged() {
        MQMessage message = new MQMessage();
        message.correlationId = TAG.getBytes(StandardCharsets.US_ASCII);
        return message;
    }
}
