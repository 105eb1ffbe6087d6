// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Asks local queues, through an alias too, for what decides about a batch. It keeps them open. Not thread safe. */
final class InquiredQueues implements AutoCloseable {
    private static final int MOST_OPEN = 20;
    private static final int[] SELECTORS = {CMQC.MQIA_BACKOUT_THRESHOLD, CMQC.MQIA_OPEN_INPUT_COUNT,
        CMQC.MQIA_INHIBIT_PUT, CMQC.MQIA_MAX_Q_DEPTH, CMQC.MQIA_CURRENT_Q_DEPTH, CMQC.MQIA_MAX_MSG_LENGTH,
        CMQC.MQCA_BACKOUT_REQ_Q_NAME};

    /**
     * @param name of the queue itself, and not of its alias
     * @param room how many more messages it takes
     */
    record Attributes(String name, int backoutThreshold, String backoutQueue, int consumers, int room,
            int longestMessage) {

        boolean hasBackoutRule() {
            return backoutThreshold > 0 || !backoutQueue.isEmpty();
        }
    }

    private record Open(String name, MQQueue handle) {
    }

    private final MQQueueManager manager;
    private final Map<Target, Optional<Open>> queues = new HashMap<>();

    InquiredQueues(MQQueueManager manager) {
        this.manager = manager;
    }

    /** Returns empty if the queue is not local, or this user may not ask it. */
    Optional<Attributes> ask(String queue, String queueManager) throws MQException {
        Target key = new Target(queue, queueManager, Optional.empty());
        if (!queues.containsKey(key)) {
            if (queues.size() == MOST_OPEN) {
                close();
            }
            queues.put(key, open(queue, queueManager));
        }
        Open open = queues.get(key).orElse(null);
        if (open == null) {
            return Optional.empty();
        }
        int[] numbers = new int[SELECTORS.length - 1];
        byte[] backoutQueue = new byte[CMQC.MQ_Q_NAME_LENGTH];
        try {
            open.handle().inquire(SELECTORS, numbers, backoutQueue);
        } catch (MQException e) {
            QueueCursor.closeQuietly(open.handle());
            queues.put(key, Optional.empty());
            return unanswered(e);
        }
        return Optional.of(new Attributes(open.name(), numbers[0],
                new String(backoutQueue, StandardCharsets.ISO_8859_1).trim(), numbers[1],
                numbers[2] == CMQC.MQQA_PUT_INHIBITED ? 0 : numbers[3] - numbers[4], numbers[5]));
    }

    private Optional<Open> open(String queue, String queueManager) throws MQException {
        Optional<String> base = baseName(queue, queueManager);
        try {
            return base.isEmpty() ? Optional.empty()
                    : Optional.of(new Open(base.get(), manager.accessQueue(base.get(), CMQC.MQOO_INQUIRE)));
        } catch (MQException e) {
            return unanswered(e);
        }
    }

    /** Resolves an alias. Returns empty if this user may not ask it. */
    Optional<String> baseName(String queue, String queueManager) throws MQException {
        try {
            MQQueue handle = manager.accessQueue(queue, CMQC.MQOO_INQUIRE, queueManager, null, null);
            try {
                return Optional.of(handle.getQueueType() != CMQC.MQQT_ALIAS ? queue
                        : handle.getAttributeString(CMQC.MQCA_BASE_Q_NAME, CMQC.MQ_Q_NAME_LENGTH).strip());
            } finally {
                QueueCursor.closeQuietly(handle);
            }
        } catch (MQException e) {
            return unanswered(e);
        }
    }

    private static <T> Optional<T> unanswered(MQException e) throws MQException {
        if (Mover.endsUnitOfWork(e)) {
            throw e;
        }
        return Optional.empty();
    }

    /** A later question opens the queues again. */
    @Override
    public void close() {
        queues.values().forEach(open -> open.map(Open::handle).ifPresent(QueueCursor::closeQuietly));
        queues.clear();
    }
}
