// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.dlq.move.MessageName;
import io.github.backstop.dlq.move.Mover;
import io.github.backstop.dlq.move.QueueCursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A queue that a session has open. Finding messages in queue order takes one pass in all. Not thread safe. */
final class OpenQueue implements AutoCloseable {
    /** Enough for the headers of most messages. */
    private static final int HEAD = 4096;
    private static final int BATCH_SIZE = 200;
    private static final Duration BATCH_TIME = Duration.ofMillis(250);

    private final QueueCursor cursor;
    private final Mover mover;
    // What the last failed search saw. Without it, each missing duplicate of a MsgId would cost a pass.
    private String missedId = "";
    private Set<String> qualifiersSeen = Set.of();

    OpenQueue(MQQueueManager manager, String name, int options) throws MQException {
        cursor = QueueCursor.open(manager, name, options);
        mover = new Mover(manager, cursor);
    }

    QueueCursor cursor() {
        return cursor;
    }

    Mover mover() {
        return mover;
    }

    /** Returns early on a slow link, so that the caller can show progress and cancel. */
    List<ScannedMessage> scan(ContentFilter filter) throws MQException {
        List<ScannedMessage> batch = new ArrayList<>();
        long start = System.nanoTime();
        do {
            Optional<BrowsedMessage> next = next(filter.readsBodies() ? QueueCursor.WHOLE : 0);
            if (next.isEmpty()) {
                break;
            }
            batch.add(next.get().summary(filter.matches(next.get())));
        } while (batch.size() < BATCH_SIZE && System.nanoTime() - start < BATCH_TIME.toNanos());
        return batch;
    }

    Optional<BrowsedMessage> next(int bodyBytes) throws MQException {
        while (true) {
            Optional<MQMessage> head = cursor.next(null, HEAD, 0);
            Optional<BrowsedMessage> message = complete(head, bodyBytes);
            if (head.isEmpty() || message.isPresent()) {
                return message;
            }
        }
    }

    Optional<BrowsedMessage> read(MessageName name, int bodyBytes) throws MQException {
        return complete(find(name), bodyBytes);
    }

    private Optional<BrowsedMessage> complete(Optional<MQMessage> head, int bodyBytes) throws MQException {
        if (head.isEmpty()) {
            return Optional.empty();
        }
        BrowsedMessage start = BrowsedMessage.of(cursor.currentName(), head.get());
        boolean needsAll = start.walk().isDamaged() || start.hasLostItsId(); // the cut may be the damage
        if (start.isWhole() || (!needsAll && start.body().remaining() >= bodyBytes)) {
            return Optional.of(start);
        }
        long wanted = needsAll ? start.length() : (long) start.walk().bodyOffset() + bodyBytes;
        return cursor.reread(wanted >= start.length() ? QueueCursor.WHOLE : (int) wanted)
                .map(more -> BrowsedMessage.of(start.name(), more));
    }

    /** Searches from the cursor on, then from the start. */
    Optional<MQMessage> find(MessageName name) throws MQException {
        if (name.qualifier().isEmpty()) {
            return cursor.seek(name, HEAD, any -> true);
        }
        if (name.messageId().equals(missedId) && !qualifiersSeen.contains(name.qualifier())) {
            return Optional.empty();
        }
        Set<String> seen = new HashSet<>();
        for (int pass = 0; pass < 2; pass++) {
            for (Optional<MQMessage> next = cursor.next(name.bytes(), HEAD, 0); next.isPresent();
                    next = cursor.next(name.bytes(), HEAD, 0)) {
                MessageName current = cursor.currentName();
                if (current.equals(name)) {
                    return next;
                }
                seen.add(current.qualifier());
            }
            cursor.rewind();
        }
        missedId = name.messageId();
        qualifiersSeen = seen;
        return Optional.empty();
    }

    List<String> names(MessageName messageId) throws MQException {
        List<String> names = new ArrayList<>();
        cursor.rewind();
        while (cursor.next(messageId.bytes(), HEAD, 0).isPresent()) {
            names.add(cursor.currentName().toString());
        }
        return names;
    }

    @Override
    public void close() {
        mover.close();
        cursor.close();
    }
}
