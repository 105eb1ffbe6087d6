// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.SharedUnitOfWork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Puts messages on one queue with all of their context, several in a unit of work. A refusal throws
 * {@link QueueTools.RefusedException}, and the messages before it have then been put. Not thread safe.
 */
final class BatchedPuts implements AutoCloseable {
    private static final int SET = CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT | CMQC.MQOO_FAIL_IF_QUIESCING;

    private record Put(MQMessage message, String label) {
    }

    private final MQQueueManager manager;
    private final MQQueue queue;
    private final Consumer<String> done;
    private final List<Put> batch = new ArrayList<>();
    private long bytes;
    private int count;

    /** @param done gets the id of each message that has been put */
    BatchedPuts(MQQueueManager manager, String name, Consumer<String> done) throws MQException {
        this.manager = manager;
        this.done = done;
        queue = manager.accessQueue(name, SET);
    }

    /** @param label names the message in a refusal */
    void add(MQMessage message, String label) throws MQException {
        // Only the answer to its put tells the id that the queue manager gives it.
        boolean alone = Arrays.equals(message.messageId, CMQC.MQMI_NONE);
        if (alone || bytes + length(message) > SharedUnitOfWork.MOST_BYTES) {
            flush();
        }
        batch.add(new Put(message, label));
        bytes += length(message);
        if (alone || batch.size() == SharedUnitOfWork.MOST_MESSAGES || bytes > SharedUnitOfWork.MOST_BYTES) {
            flush();
        }
    }

    private static int length(MQMessage message) {
        try {
            return message.getMessageLength();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Puts what has been added, and returns how many messages it has put in all. */
    int flush() throws MQException {
        boolean committed = batch.size() > 1 && SharedUnitOfWork.attempt(manager, unit -> {
            for (Put put : batch) {
                unit.put(queue, put.message(), options(CMQC.MQPMO_NONE));
            }
        });
        for (Put put : batch) {
            if (!committed) {
                putAlone(put);
            }
            done.accept(MessageName.of(put.message().messageId, "").messageId());
            count++;
        }
        batch.clear();
        bytes = 0;
        return count;
    }

    private void putAlone(Put put) {
        try {
            queue.put(put.message(), options(CMQC.MQPMO_NO_SYNCPOINT | CMQC.MQPMO_FAIL_IF_QUIESCING
                    | CMQC.MQPMO_SYNC_RESPONSE)); // with DEFPRESP(ASYNC) a refusal would go unnoticed
        } catch (MQException e) {
            if (e.getCompCode() != CMQC.MQCC_WARNING) {
                throw new QueueTools.RefusedException("message " + put.label() + ": "
                        + Reasons.describe(e.getReason()));
            }
        }
    }

    private static MQPutMessageOptions options(int how) {
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_SET_ALL_CONTEXT | how;
        return options;
    }

    @Override
    public void close() throws MQException {
        queue.close();
    }
}
