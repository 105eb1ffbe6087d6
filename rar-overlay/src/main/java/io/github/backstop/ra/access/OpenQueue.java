// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.dlq.internal.OperatorQueue;
import io.github.backstop.dlq.move.MessageName;
import io.github.backstop.dlq.move.QueueCursor;
import io.github.backstop.port.internal.threads.PortTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A queue that a session has open, whose messages it reads with their headers whole. Not thread safe. */
final class OpenQueue implements AutoCloseable {
    private static final int BATCH_SIZE = 200;
    private static final Duration BATCH_TIME = Duration.ofMillis(250);

    private final OperatorQueue queue;
    private final PortTime time;

    OpenQueue(MQQueueManager manager, String name, int options, PortTime time) throws MQException {
        this.time = time;
        queue = new OperatorQueue(manager, name, options);
    }

    OperatorQueue messages() {
        return queue;
    }

    /** Returns early on a slow link, so that the caller can show progress and cancel. */
    List<ScannedMessage> scan(ContentFilter filter) throws MQException {
        List<ScannedMessage> batch = new ArrayList<>();
        long start = time.nanos();
        do {
            Optional<BrowsedMessage> next = next(filter.readsBodies() ? QueueCursor.WHOLE : 0);
            if (next.isEmpty()) {
                break;
            }
            batch.add(next.get().summary(filter.matches(next.get())));
        } while (batch.size() < BATCH_SIZE && time.nanos() - start < BATCH_TIME.toNanos());
        return batch;
    }

    /** Asks for each id, so a backlog adds no calls. Of messages that share an id, it reads one batch. */
    List<ScannedMessage> scan(List<MessageName> ids, ContentFilter filter) throws MQException {
        List<ScannedMessage> found = new ArrayList<>();
        for (MessageName id : ids) {
            queue.rewind();
            for (int read = 0; read < BATCH_SIZE; read++) {
                Optional<BrowsedMessage> next = complete(queue.cursor().next(id.bytes(), OperatorQueue.HEAD, 0),
                        filter.readsBodies() ? QueueCursor.WHOLE : 0);
                if (next.isEmpty()) {
                    break;
                }
                found.add(next.get().summary(filter.matches(next.get())));
            }
        }
        return found;
    }

    Optional<BrowsedMessage> next(int bodyBytes) throws MQException {
        while (true) {
            Optional<MQMessage> head = queue.next(OperatorQueue.HEAD, 0);
            Optional<BrowsedMessage> message = complete(head, bodyBytes);
            if (head.isEmpty() || message.isPresent()) {
                return message;
            }
        }
    }

    Optional<BrowsedMessage> read(MessageName name, int bodyBytes) throws MQException {
        return complete(queue.findNext(name), bodyBytes);
    }

    private Optional<BrowsedMessage> complete(Optional<MQMessage> head, int bodyBytes) throws MQException {
        if (head.isEmpty()) {
            return Optional.empty();
        }
        BrowsedMessage start = BrowsedMessage.of(queue.currentName(), head.get());
        boolean needsAll = start.walk().isDamaged() || start.hasLostItsId(); // the cut may be the damage
        if (start.isWhole() || (!needsAll && start.body().remaining() >= bodyBytes)) {
            return Optional.of(start);
        }
        long wanted = needsAll ? start.length() : (long) start.walk().bodyOffset() + bodyBytes;
        return queue.reread(wanted >= start.length() ? QueueCursor.WHOLE : (int) wanted)
                .map(more -> BrowsedMessage.of(start.name(), more));
    }

    @Override
    public void close() {
        queue.close();
    }
}
