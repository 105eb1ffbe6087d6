// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Browses a queue from its start on a handle of its own, for which IBM's client fetches about 100 KB in a round trip.
 * A message may have gone by the time it is returned. Such a handle can neither get a message nor search for one, so
 * that is left to a plain cursor. Not thread safe.
 */
final class ReadAhead implements AutoCloseable {
    /** The bytes that are read of each message. The handle allows no other length later. */
    static final int LONGEST = 16 * 1024;
    /** Opening, ending and closing the handle cost about as much as reading this many messages without it. */
    static final int WORTHWHILE = 8;

    private final QueueCursor ahead;
    private final QueueCursor plain;

    ReadAhead(QueueCursor plain) throws MQException {
        this.plain = plain;
        ahead = plain.readingAhead();
    }

    /** Returns the MsgIds of the first messages, and reads none of their data. */
    static List<String> messageIds(QueueCursor plain, int most) throws MQException {
        List<String> ids = new ArrayList<>();
        try (QueueCursor ahead = plain.readingAhead()) {
            while (ids.size() < most && ahead.next(null, 0, 0).isPresent()) {
                ids.add(MessageName.of(ahead.seen().start().messageId, "").messageId());
            }
        }
        return ids;
    }

    /** Moves the plain cursor if the message is long. It then reads {@code length} bytes of it. */
    Optional<SeenMessage> next(int length, int waitMillis) throws MQException {
        while (ahead.next(null, LONGEST, waitMillis).isPresent()) {
            SeenMessage seen = ahead.seen();
            if (seen.length() < LONGEST) {
                return Optional.of(seen);
            }
            // Of a message that it has cut, this handle reports the cut length as the total. The name depends on that.
            Optional<SeenMessage> exact = plain.browseAgain(seen, length);
            if (exact.isPresent()) {
                return exact;
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        ahead.close();
    }
}
